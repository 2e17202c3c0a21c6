// The library takes Matrix's names for people and rooms. Many of its methods consume the objects that they get, so these
// functions return a new one each time.
import { RoomId, UserId } from '@matrix-org/matrix-sdk-crypto-wasm';

const suffix = ':holdfast';

export function userName(accountId: string): string {
  return `@${accountId}${suffix}`;
}

export function userOf(accountId: string): UserId {
  return new UserId(userName(accountId));
}

export function roomName(conversationId: string): string {
  return `!${conversationId}${suffix}`;
}

export function roomOf(conversationId: string): RoomId {
  return new RoomId(roomName(conversationId));
}

/** The reverse of `userName` and `roomName`. */
export function idIn(name: string): string {
  return name.slice(1, -suffix.length);
}

/** Undefined for text that isn't a JSON object. */
export function parseObject(json: string): Record<string, unknown> | undefined {
  try {
    const value: unknown = JSON.parse(json);
    return typeof value === 'object' && value !== null ? { ...value } : undefined;
  } catch {
    return undefined;
  }
}

/** Like `parseObject`, for JSON from other people that the library will read. Their keys and events are flat, plain ASCII. */
export function parseForeign(json: string): Record<string, unknown> | undefined {
  const isPlain = /^[\x20-\x7e]*$/.test(json) && !json.includes('\\u') && json.split(/[[{]/, 50).length < 50;
  return isPlain ? parseObject(json) : undefined;
}
