import { ChatError } from '../../chat/errors/chat-error.js';
import { PayloadPart } from '../../model/slack/payload-part.js';
import { countJson } from '../../platform/text/count-json.js';
import { SlackError } from './method.js';
import { FormError, maxFormFields, multipartFields } from '../../rpc/http/multipart-form.js';

/** The fields that a form has as JSON text, with the error for each. */
const nested = {
  blocks: 'invalid_blocks_format',
  attachments: 'invalid_attachments',
  files: 'invalid_arguments',
};

/** In one JSON text. Parsed, each takes up to 30 times its bytes. */
export const maxJsonValues = 20_000;
/** `JSON.stringify` overflows the stack at a few thousand levels. */
const maxJsonDepth = 1_000;

/** Reads a body, which is JSON or a form in either encoding, and a query. `type`: the body's content type. */
export function parseArguments(body: Buffer, type = '', query = ''): PayloadPart {
  const given = parseMultipart(body, type) ?? parseText(body.toString());
  if (Array.isArray(given)) throw new SlackError('json_not_object');
  return argumentsOf({ ...parseForm(query), ...(given as object) });
}

export function argumentsOf(given: object): PayloadPart {
  const fields: Record<string, unknown> = { ...given };
  for (const [name, error] of Object.entries(nested)) {
    const value = fields[name];
    if (typeof value === 'string') fields[name] = parseJson(value || 'null', error);
  }
  return new PayloadPart(fields, () => {
    throw new SlackError('invalid_arguments');
  });
}

export function isSet(args: PayloadPart, name: string): boolean {
  return /^(?:1|true)$/i.test(args.text(name));
}

/** The distinct values of a list with commas. */
export function listIn(args: PayloadPart, name: string): string[] {
  return [...new Set(args.text(name).match(/[^\s,]+/g))];
}

/** Throws REQUEST_TOO_LARGE, or a SlackError with the name `error`. */
export function parseJson(text: string, error = 'invalid_json'): unknown {
  const { values, depth } = countJson(text);
  if (values > maxJsonValues) throw new ChatError('REQUEST_TOO_LARGE');
  if (depth > maxJsonDepth) throw new SlackError(error);
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new SlackError(error, { cause });
  }
}

function parseText(text: string): unknown {
  return /^\s*[{[]/.test(text) ? parseJson(text) : parseForm(text);
}

function parseMultipart(body: Buffer, type: string): object | undefined {
  try {
    const fields = multipartFields(body, type);
    return fields && Object.fromEntries([...fields].map(([name, value]) => [name, value.toString()]));
  } catch (cause) {
    throw cause instanceof FormError ? new SlackError('invalid_form_data', { cause }) : cause;
  }
}

function parseForm(text: string): object {
  if (text.split('&', maxFormFields + 1).length > maxFormFields) throw new ChatError('REQUEST_TOO_LARGE');
  return Object.fromEntries(new URLSearchParams(text));
}
