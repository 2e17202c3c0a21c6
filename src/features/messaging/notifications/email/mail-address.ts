import { domainToASCII } from 'node:url';

const longest = 254;
/** What mail programs write without quotes. */
const localPart = /^[A-Za-z0-9!#$%&'*+/=?^_`{|}~-]+(\.[A-Za-z0-9!#$%&'*+/=?^_`{|}~-]+)*$/;

/** The address as mail servers take it; undefined if it is none. */
export function mailAddress(typed: string): string | undefined {
  const text = typed.trim();
  const at = text.lastIndexOf('@');
  const [name, host] = [text.slice(0, at), text.slice(at + 1)];
  if (at < 1 || !localPart.test(name) || !/^[\p{L}\p{M}\p{N}.-]+$/u.test(host)) return undefined;
  const domain = domainToASCII(host);
  const address = `${name}@${domain}`;
  return domain === '' || address.length > longest ? undefined : address;
}

/** Whether the text is ADDRESS or NAME <ADDRESS>. */
export function isSender(text: string): boolean {
  return mailAddress(/^[^<>"]*<([^<>]+)>$/.exec(text)?.[1] ?? text) !== undefined;
}
