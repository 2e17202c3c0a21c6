import { isBot } from '../../model/bots.js';
import type { Button, ContentInput } from '../../model/content/content.js';
import { interactionLimits as limits } from '../../model/content/interactions.js';
import { ChatError } from '../errors/chat-error.js';
import type { StoredContent } from '../tables/stored-content.js';

export function requireBotName(username: string): void {
  if (!isBot(username)) throw new ChatError('BOTS_ONLY');
}

export function buttonsIn(content: StoredContent | ContentInput | undefined): readonly Button[] {
  return content?.type === 'buttons' ? content.buttons : [];
}

/** The buttons as they are stored, without empty fields. Throws BUTTONS_INVALID. */
export function checkedButtons(buttons: readonly Button[]): readonly Button[] {
  if (!areValidButtons(buttons)) throw new ChatError('BUTTONS_INVALID');
  return buttons.map(({ id, label, value, style, url, rowId, confirm }) => ({
    id,
    label: label.trim(),
    ...(value ? { value } : {}),
    ...(style && { style }),
    ...(url ? { url } : {}),
    ...(rowId ? { rowId } : {}),
    ...(confirm && { confirm: { title: confirm.title, text: confirm.text } }),
  }));
}

export function areValidButtons(buttons: readonly Button[]): boolean {
  return (
    buttons.length <= limits.maxButtons &&
    buttonBytes(buttons) <= limits.maxButtonBytes &&
    buttons.every(isValid) &&
    new Set(buttons.map(({ id, rowId = '' }) => JSON.stringify([rowId, id]))).size === buttons.length
  );
}

export function buttonBytes(buttons: readonly Button[]): number {
  return Buffer.byteLength(
    buttons
      .flatMap(({ id, label, value = '', url = '', rowId = '', confirm }) => [
        id,
        label,
        value,
        url,
        rowId,
        confirm?.title,
        confirm?.text,
      ])
      .join(''),
  );
}

/** Whether a text has no line breaks or control characters, and at most `length` characters. */
export function isShortLine(text: string, length: number): boolean {
  return Array.from(text).length <= length && !/[\p{Cc}\p{Cs}\p{Zl}\p{Zp}]/u.test(text);
}

function isValid({ id, label, value = '', url = '', rowId = '', confirm }: Button): boolean {
  return (
    id !== '' &&
    label.trim() !== '' &&
    [id, rowId].every((one) => isShortLine(one, limits.maxIdLength)) &&
    isShortLine(label, limits.maxLabelLength) &&
    isShortLine(confirm?.title ?? '', limits.maxConfirmTitleLength) &&
    isShortLine(confirm?.text.replaceAll('\n', ' ') ?? '', limits.maxConfirmTextLength) &&
    value.isWellFormed() &&
    value.length <= limits.maxValueLength &&
    (url === '' || (isShortLine(url, limits.maxUrlLength) && /^https?:\/\//i.test(url) && URL.canParse(url)))
  );
}
