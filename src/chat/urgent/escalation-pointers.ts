// A commit touches one partition, so a pointer is written before each urgent send and dropped long after the last.
import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Store, Write } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import { confirmedTime } from '../context/confirmed-time.js';
import type { Time } from '../context/types.js';
import { tables } from '../tables/tables.js';
import { readRange } from '../store-access/read-all.js';

/** Far longer than a send can take after its pointer was written. */
const idleLife = 3_600_000;

function putPointer(id: string, idleSince: Time): Write {
  return {
    type: 'put',
    key: tables.escalationPointer.key(id),
    value: tables.escalationPointer.encode({ idleSince }),
  };
}

export async function writePointer(store: Store, id: string): Promise<void> {
  // A full store must still answer a repeated send.
  await store.commit({ checks: [], writes: [putPointer(id, 0)], reserve: true });
}

/** The conversations that may have open escalations. */
export async function readPointers(store: Store): Promise<readonly string[]> {
  return (await readRange(store, tables.escalationPointer.range())).map(({ key }) =>
    String(decodeKey(key)[3]),
  );
}

/** One call marks a pointer as idle, and a later one drops it. A send in between removes the mark. */
export async function dropIdlePointers(context: ChatContext): Promise<void> {
  const { store } = context;
  const now = Math.floor(confirmedTime(context));
  if (!Number.isFinite(now)) return;
  for (const { key, value, revision } of await readRange(store, tables.escalationPointer.range())) {
    const id = String(decodeKey(key)[3]);
    const { idleSince } = tables.escalationPointer.decode(value);
    if (idleSince > 0 && now - idleSince < idleLife) continue;
    if ((await store.count(tables.escalation.range(id))) > 0) continue;
    const write: Write = idleSince > 0 ? { type: 'delete', key } : putPointer(id, now);
    await store.commit({ checks: [{ key, revision }], writes: [write], reserve: true });
  }
}
