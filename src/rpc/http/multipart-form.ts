import { ChatError } from '../../chat/errors/chat-error.js';

/** In one form, whatever its encoding. */
export const maxFormFields = 1_000;
/** Bytes of the headers of one part. */
const maxHeadBytes = 8_192;

/** Its message says what is wrong with the form. */
export class FormError extends Error {}

/**
 * The fields of a multipart form (RFC 7578), as `curl -F`, FormData and PHP send it. A file counts as a field. Undefined if
 * the body is no such form, whatever `type` says, because scripts often send the wrong type or none.
 * Throws FormError or REQUEST_TOO_LARGE.
 */
export function multipartFields(body: Buffer, type = ''): Map<string, Buffer> | undefined {
  // Latin-1 keeps every byte, also those of a file.
  const text = `\n${body.toString('latin1')}`;
  const delimiter = delimiterOf(text, type);
  if (delimiter === undefined) return undefined;
  const [, ...parts] = text.split(delimiter, maxFormFields + 3);
  if (parts.length > maxFormFields + 1) throw new ChatError('REQUEST_TOO_LARGE');
  if (!/^(?:--|\s*$)/.test(parts.pop() ?? '')) throw new FormError('the form ends without its boundary');
  const fields = new Map<string, Buffer>();
  for (const part of parts) {
    const gap = /\r?\n\r?(?:\n|$)/.exec(part.slice(0, maxHeadBytes));
    const head = part.slice(0, gap?.index ?? 0);
    const [, quoted, bare] = /^content-disposition:.*?;\s*name=(?:"([^"]*)"|([^;\s]+))/im.exec(head) ?? [];
    const name = quoted ?? bare;
    if (!gap || name === undefined) throw new FormError('a part of the form has no name');
    fields.set(name, Buffer.from(part.slice(gap.index + gap[0].length).replace(/\r$/, ''), 'latin1'));
  }
  return fields;
}

/** From the type, or else from the body's first line. */
function delimiterOf(text: string, type: string): string | undefined {
  const [, named] = /^multipart\/.*?;\s*boundary="?([^";]{1,200})/i.exec(type) ?? [];
  const [, first] = /^\s*\n--(\S[^\r\n]{0,199})\r?\n/.exec(text.slice(0, 300)) ?? [];
  const boundary = named !== undefined && text.includes(`\n--${named.trim()}`) ? named : first;
  return boundary === undefined ? undefined : `\n--${boundary.trim()}`;
}
