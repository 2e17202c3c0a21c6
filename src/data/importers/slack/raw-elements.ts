import { isFields, type Fields } from '../source/json-values.js';

const maxDepth = 32;

/** slackdump stores an element that it doesn't know as JSON text in `Raw`, and again each time that it converts an export. */
export function withoutRaw(message: Fields): Fields {
  return { ...message, blocks: unwrapped(message.blocks, 0), attachments: unwrapped(message.attachments, 0) };
}

function unwrapped(value: unknown, depth: number): unknown {
  if (depth > maxDepth) return value;
  if (Array.isArray(value)) return value.map((one) => unwrapped(one, depth + 1));
  if (!isFields(value)) return value;
  const inner = typeof value.Raw === 'string' ? parsed(value.Raw) : undefined;
  if (isFields(inner)) return unwrapped(inner, depth + 1);
  return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, unwrapped(one, depth + 1)]));
}

function parsed(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    // The element stays unknown, and is reported.
    return undefined;
  }
}
