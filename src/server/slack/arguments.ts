import { PayloadPart } from '../../model/slack/payload-part.js';
import { SlackError } from './method.js';

/** The fields that a form has as JSON text, with the error for each. */
const nested = {
  blocks: 'invalid_blocks_format',
  attachments: 'invalid_attachments',
  files: 'invalid_arguments',
};

/** Reads a body, which is a form or JSON, and a query. */
export function parseArguments(body: string, query = ''): PayloadPart {
  const form = (text: string): object => Object.fromEntries(new URLSearchParams(text));
  const given = /^\s*[{[]/.test(body) ? parseJson(body, 'invalid_json') : form(body);
  if (Array.isArray(given)) throw new SlackError('json_not_object');
  const fields: Record<string, unknown> = { ...form(query), ...(given as object) };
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

function parseJson(text: string, error: string): unknown {
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new SlackError(error, { cause });
  }
}
