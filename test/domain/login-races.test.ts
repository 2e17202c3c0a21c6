// What happens on another node while a node with a lagging replica compares a password.
import { setImmediate } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { tables } from '../../src/chat/tables/tables.js';
import { serviceTables } from '../../src/chat/tables/service-tables.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { Chat } from '../../src/features/create-chat.js';
import { BarrierStore } from '../../src/storage/kv/read-barrier.js';
import { reasonOf } from '../testkit/domain/admin.js';
import { password, plainHasher, startChat } from '../testkit/domain/test-chat.js';
import { LaggingReplica, withBarriers } from '../testkit/store/lagging-replica.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

/** The lagging node runs one action of `meanwhile` during each comparison. */
async function start() {
  const store = new MemoryStore();
  await raiseSchema(store);
  const { chat, join } = await startChat({ store });
  const ann = await join('ann');
  const meanwhile: (() => Promise<unknown>)[] = [];
  const verify: typeof plainHasher.verify = async (stored, text) => {
    await meanwhile.shift()?.();
    return plainHasher.verify(stored, text);
  };
  const replica = new LaggingReplica(store);
  const node = await startChat({
    store: new BarrierStore(replica),
    context: { hasher: { ...plainHasher, verify } },
  });
  onTestFinished(replica.holdFeed());
  return { store, chat, lagging: withBarriers(node.chat), ann, meanwhile };
}

async function attempt(chat: Chat, given = password): Promise<string> {
  return reasonOf(
    chat.sessions.login({ username: 'ann', password: given, deviceName: '', origin: 'elsewhere' }),
  );
}

it('refuses a password that has been changed', async () => {
  const { chat, lagging, ann, meanwhile } = await start();
  meanwhile.push(async () =>
    chat.accounts.changePassword(ann, { oldPassword: password, newPassword: 'another one' }),
  );
  expect(await attempt(lagging)).toBe('CREDENTIALS_WRONG');
});

it('refuses an account that has been deleted', async () => {
  const { chat, lagging, ann, meanwhile } = await start();
  meanwhile.push(async () => chat.accounts.delete(ann, { password }));
  expect(await attempt(lagging)).toBe('CREDENTIALS_WRONG');
});

it('refuses somebody who has been suspended', async () => {
  const { store, lagging, ann, meanwhile } = await start();
  const key = tables.suspension.key(ann.accountId);
  const value = serviceTables.suspension.encode({ provider: 'work', cause: 'logout', createTime: 1 });
  meanwhile.push(async () => store.commit({ checks: [], writes: [{ type: 'put', key, value }] }));
  expect(await attempt(lagging)).toBe('PASSWORDS_OFF');
});

it('delays a queued attempt for wrong passwords that were counted while it waited', async () => {
  const { chat, lagging, meanwhile } = await start();
  meanwhile.push(async () => {
    // The second attempt joins the queue.
    await setImmediate();
    for (let i = 0; i < 5; i += 1) await attempt(chat, 'a guess');
    // So the first attempt makes no quorum operation that would bring the node up to date.
    throw new ChatError('PASSWORD_QUEUE_FULL');
  });
  expect(await Promise.all([attempt(lagging), attempt(lagging)])).toEqual([
    'PASSWORD_QUEUE_FULL',
    'LOGIN_DELAYED',
  ]);
});
