import { expect, it } from 'vitest';
import { MemoryStore } from '../../../test/testkit/store/memory-store.js';
import type { ChatContext } from '../context/chat-context.js';
import { plainMessage } from '../message-log/message-log.js';
import { ReplicaReader } from '../store-access/replica-reader.js';
import { CachedLog } from './cached-log.js';

function start() {
  const kind = { read: async () => Promise.resolve(undefined) };
  const log = new CachedLog({} as ChatContext, 'talk', kind, new ReplicaReader(new MemoryStore()));
  const follow = (seq: number, appended: number | null = null) =>
    log.follow(seq, 0, () => ({
      ...plainMessage,
      sender: 0,
      ordinal: 0,
      createTime: 1,
      clientMessageId: `m${seq}`,
      text: '',
      appended,
    }));
  return { log, follow };
}

it('an edit of an old message in the feed does not begin an index there', () => {
  const { log, follow } = start();
  follow(7, 1);
  expect(log.index).toBeUndefined();
  follow(500);
  expect(log.index).toMatchObject({ from: 500, last: 500 });
});

it('an index stops reading earlier messages when the feed fills it meanwhile', async () => {
  const { log, follow } = start();
  follow(50_000);
  const extending = log.index?.extendTo(1);
  for (let seq = 50_001; seq <= 62_000; seq += 1) follow(seq);
  await extending;
  expect(log.index?.from).toBeGreaterThan(50_000);
});
