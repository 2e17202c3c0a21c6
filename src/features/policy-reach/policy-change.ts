import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Change, Key } from '../../storage/kv/store.js';
import { mailTables } from '../notifications/email/mail-tables.js';

/**
 * Something on which the reach of steps can depend. `topic`: the id of a channel or an account, `@` and the name of a
 * team, or `staffTopic`. `onlyAdds`: the change can make a step work, but cannot empty one.
 */
export type PolicyChange = { readonly topic: string; readonly onlyAdds?: boolean; readonly isPolicy?: true };

export const staffTopic = '@';

/** Undefined for other changes. */
export function policyChangeOf(change: Change): PolicyChange | undefined {
  const isPut = change.type === 'put';
  const part = (index: number) => String(decodeKey(change.key)[index]);
  switch (kindOf(change.key)) {
    case 'c up':
      return { topic: part(1), isPolicy: true };
    // A channel's members and settings, and the state of an account.
    case 'c p':
    case 'c g':
    case 'u p':
      return { topic: part(1) };
    // A device counts only as long as its session does.
    case 'u s':
      return isPut ? undefined : { topic: part(1) };
    // Subscriptions of devices, and hooks.
    case 'w s':
    case 'b h':
      return { topic: part(3), onlyAdds: isPut };
    case 'w m':
      return { topic: part(3), onlyAdds: isPut && mailTables.box.decode(change.value).address !== '' };
    case 's tm':
      return { topic: `@${part(3)}` };
    // Roles in the workspace, and suspensions.
    case 's r':
    case 's u':
      return { topic: staffTopic };
    default:
      return undefined;
  }
}

/** The first and third part of a key. Every change passes through here, so it reads the bytes: 02, a text, 00 for each part. */
function kindOf(key: Key): string {
  const start = key.indexOf(0, 4) + 2;
  const end = key.indexOf(0, start);
  if (end < 0 || end - start > 2) return '';
  return String.fromCharCode(key[1] ?? 0, 0x20, ...key.subarray(start, end));
}
