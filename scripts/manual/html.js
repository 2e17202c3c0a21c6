// @ts-check
/** @param {string} text */
export function escapeHtml(text) {
  return text.replaceAll(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}
