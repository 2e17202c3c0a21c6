import { printParseErrorCode, visit, type ParseErrorCode } from 'jsonc-parser';
import { PayloadError } from '../../bots/payloads/payload.js';
import { countJson, maxRequestValues } from '../../../../platform/text/count-json.js';
import { EncodingError, decodeText } from '../../../../platform/text/decode-text.js';
import { FormError, multipartFields } from '../../../../rpc/http/multipart-form.js';

/** Of the control characters, by their codes. */
const escapes = Array.from({ length: 32 }, (_, code) =>
  JSON.stringify(String.fromCharCode(code)).slice(1, -1),
);

/**
 * Parses the body of a request to a webhook: JSON, or a form with JSON in its field `payload`. The content tells which,
 * because scripts often send the wrong type or none. Throws PayloadError or REQUEST_TOO_LARGE.
 */
export function payloadIn(bytes: Buffer, type = ''): unknown {
  const part = partCalledPayload(bytes, type);
  if (part) return parsed(textOf(part));
  const body = textOf(bytes).trimEnd();
  if (body === '') throw new PayloadError('the request has no body');
  const [field] = /^(?:[\w%.-]+=[^&]*&)*?payload=/.exec(body.slice(0, 2_000).trimStart()) ?? [];
  if (field === undefined) return parsed(body);
  // `curl -d 'payload={…}'` does not encode the field. Then a + or & in it is meant as it stands.
  const raw = body.trimStart().slice(field.length);
  const payload = raw.startsWith('{') ? valueOf(raw) : undefined;
  return payload ?? parsed(new URLSearchParams(body.trimStart()).get('payload') ?? '');
}

/** Undefined if the body is not a multipart form. */
function partCalledPayload(bytes: Buffer, type: string): Buffer | undefined {
  try {
    const fields = multipartFields(bytes, type);
    if (fields && !fields.has('payload')) throw new FormError('the form has no field named payload');
    return fields?.get('payload');
  } catch (error) {
    throw error instanceof FormError ? new PayloadError(error.message) : error;
  }
}

function textOf(bytes: Buffer): string {
  try {
    return decodeText(bytes);
  } catch (error) {
    if (!(error instanceof EncodingError)) throw error;
    const [line = ''] = /^line \d+: /.exec(error.message) ?? [];
    throw new PayloadError(`${line}the body is not valid UTF-8`);
  }
}

/** Undefined if the text is not JSON. */
function valueOf(text: string): unknown {
  if (countJson(text).values > maxRequestValues)
    throw new PayloadError(`the JSON has more than ${maxRequestValues.toLocaleString('en')} values`);
  try {
    return JSON.parse(escaped(text));
  } catch {
    return undefined;
  }
}

function parsed(text: string): unknown {
  const value = valueOf(text);
  if (value === undefined)
    throw new PayloadError(`${placeOfError(text)}send JSON, such as {"text": "Hello"}`);
  return value;
}

/** Scripts put the output of programs between quotes as it is, with line breaks, tabs and colours. Slack takes that. */
function escaped(text: string): string {
  let isInText = false;
  // oxlint-disable-next-line no-control-regex
  return text.replace(/\\["\\]|["\0-\x1f]/g, (sign) => {
    if (sign === '"') isInText = !isInText;
    return isInText && sign < ' ' ? (escapes[sign.charCodeAt(0)] ?? sign) : sign;
  });
}

/** Node's own message does not always name the place. */
function placeOfError(text: string): string {
  let place = '';
  const onError = (code: ParseErrorCode, offset: number): never => {
    const lines = text.slice(0, offset).split('\n');
    const what = printParseErrorCode(code).replace(/(?<=.)[A-Z]/g, ' $&');
    place = `line ${lines.length}, column ${(lines.at(-1) ?? '').length + 1}: ${what.toLowerCase()}; `;
    throw new SyntaxError(place);
  };
  try {
    visit(text, { onError }, { disallowComments: true });
  } catch {
    // The first error has ended the search, or the text is nested too deeply for this parser.
  }
  return place;
}
