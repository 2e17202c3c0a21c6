import type { StreamPosition } from '../client/event-stream.js';

/** The base URLs of `servers`, which plain JavaScript can pass as anything. */
export function parseServers(servers: unknown): string[] {
  const isUrl = (url: unknown): url is string =>
    typeof url === 'string' && /^https?:\/\/[^\s/]\S*$/i.test(url);
  if (!Array.isArray(servers) || servers.length === 0 || !servers.every(isUrl))
    throw new TypeError("servers must list at least one web address, such as ['https://chat.example.org']");
  return servers.map((url: string) => new URL(url).href.replace(/\/$/, ''));
}

export function parseBlob(content: Blob): Blob {
  // Not `instanceof`, which fails for the Blob of another frame.
  if (typeof (content as Partial<Blob> | undefined)?.size === 'number') return content;
  throw new TypeError('upload needs a Blob, such as new Blob([bytes])');
}

export function parseCursor(cursor: string): StreamPosition {
  try {
    const position = JSON.parse(cursor) as StreamPosition;
    const numbers = [position.generation ?? 0, ...Object.values(position.delivered)];
    if (typeof position.resumeToken === 'string' && numbers.every((n) => Number.isSafeInteger(n) && n >= 0))
      return position;
  } catch {
    // Reported below, like JSON of another shape.
  }
  throw new TypeError(
    "the cursor is invalid: pass an event's cursor unchanged, or omit it to start from now",
  );
}
