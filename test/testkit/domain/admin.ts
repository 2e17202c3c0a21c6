import type { Caller, ServiceRole } from '../../../src/chat/context/types.js';
import type { Actor } from '../../../src/chat/service/staff.js';
import { raiseSchema } from '../../../src/chat/store-access/schema.js';
import type { Store } from '../../../src/storage/kv/store.js';
import { MemoryStore } from '../store/memory-store.js';
import { login, startChat, type TestChat } from './test-chat.js';

/** Somebody who can open the data folder. */
export const operator: Actor = { kind: 'operator', name: 'root' };

export function actorOf({ accountId }: Caller): Actor {
  return { kind: 'account', accountId, address: '192.0.2.1' };
}

/** The reason for which a call was refused; 'none': it was not. */
export async function reasonOf(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => 'none',
    (error: unknown) => (error as { reason?: string }).reason ?? String(error),
  );
}

/** Servers of one service, in memory. */
export async function startService(
  nodes = 1,
): Promise<{ readonly store: Store; readonly nodes: readonly TestChat[]; readonly first: TestChat }> {
  const store = new MemoryStore();
  await raiseSchema(store);
  const all: TestChat[] = [];
  for (let i = 0; i < nodes; i += 1) all.push(await startChat({ store, sweep: 10, retry: 10 }));
  const [first] = all;
  if (!first) throw new Error('a service needs a server');
  return { store, nodes: all, first };
}

/** A new account with a role, logged in. */
export async function joinAs({ chat, join }: TestChat, username: string, role: ServiceRole): Promise<Caller> {
  await join(username);
  await chat.administration.setRole(operator, { username, role });
  return login(chat, username);
}
