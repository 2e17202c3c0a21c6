import { ChatError } from '../../chat/errors/chat-error.js';
import { PayloadPart } from '../../model/slack/payload-part.js';
import { countJson } from '../../platform/text/count-json.js';
import { SlackError } from './method.js';

/** The fields that a form has as JSON text, with the error for each. */
const nested = {
  blocks: 'invalid_blocks_format',
  attachments: 'invalid_attachments',
  files: 'invalid_arguments',
};

/** In one JSON text. Parsed, each takes up to 30 times its bytes. */
export const maxJsonValues = 20_000;
const maxFormFields = 1_000;

/** Reads a body, which is a form or JSON, and a query. */
export function parseArguments(body: string, query = ''): PayloadPart {
  const given = /^\s*[{[]/.test(body) ? parseJson(body) : parseForm(body);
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
  if (countJson(text).values > maxJsonValues) throw new ChatError('REQUEST_TOO_LARGE');
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new SlackError(error, { cause });
  }
}

function parseForm(text: string): object {
  if (text.split('&', maxFormFields + 1).length > maxFormFields) throw new ChatError('REQUEST_TOO_LARGE');
  return Object.fromEntries(new URLSearchParams(text));
}
