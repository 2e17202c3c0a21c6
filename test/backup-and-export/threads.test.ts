import { expect, it } from 'vitest';
import type { CoreLine } from '../../src/export-format/export-line.js';
import { checkExport } from '../../src/data/export/read/read-export.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { bodyOf, chunksOf, exportText, openStore, sealed } from '../testkit/data/transfer.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { login, startChat } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';

// The model test of threads (test/domain/thread-model.test.ts) exports and imports every state that it reaches.

async function world() {
  const { store, folder } = await storeInFolder();
  const { chat, join } = await startChat({ store });
  const callers = [await join('ann'), await join('ben')] as const;
  const { id } = await chat.groups.create(callers[0], groupOf({ usernames: ['ben'] }));
  const [ann, ben] = [new ThreadCalls(chat, callers[0], id), new ThreadCalls(chat, callers[1], id)];
  const { seq: root } = await ann.send('Which one?', { title: 'Pumps' });
  await ann.read(root, (await ben.answer(root, 'left')).seq);
  await ben.answer(root, '@ann right', { alsoToGroup: true });
  await ben.answer((await ben.send('lunch?')).seq, 'anybody?');
  await chat.drafts.save(ann.caller, { conversationId: id, text: 'dear', knownVersion: 0 });
  return { store, folder, id, ann };
}

it('a backup has the threads, their followers and their read positions', async () => {
  const { store, folder, id, ann } = await world();
  const copy = await openStore();
  await restoreText(copy, await backupOf(folder));
  const { chat } = await startChat({ store: copy });
  const listed = await new ThreadCalls(chat, await login(chat, 'ann'), id).list();
  expect(listed).toEqual(await ann.list());
  expect(listed).toMatchObject([{ thread: { readSeq: 3, unreadCount: 1 }, root: { title: 'Pumps' } }]);
  expect(bodyOf(await exportText(copy))).toEqual(bodyOf(await exportText(store)));
});

it('an export whose threads do not agree with its messages is refused', async () => {
  const text = await exportText((await world()).store);
  const lines = text.trim().split('\n').slice(0, -1);
  const refusal = async (change: (line: string) => string) => {
    const changed = lines.map(change).filter(Boolean);
    const file = sealed(changed.map((line) => JSON.parse(line) as CoreLine));
    return checkExport(chunksOf(file)).then(
      () => 'taken',
      (error: unknown) => String(error).replace(/.*line \d+ /, ''),
    );
  };
  const replacing = async (from: string | RegExp, to: string) => refusal((line) => line.replace(from, to));
  expect(text).toContain('"type":"draft"');
  expect(await refusal((line) => line)).toBe('taken');
  expect(await replacing('"thread":5', '"thread":3')).toBe('is a reply in an invalid thread');
  expect(await replacing('"thread":5', '"thread":1')).toBe('is a reply in an invalid thread');
  expect(await replacing(/"turn":\d+/, '"turn":1')).toBe("does not match the thread's content");
  expect(await replacing(/"turn":\d+/, '"turn":0')).toBe("does not match the thread's content");
  expect(await replacing(/.*"type":"(thread|followers)".*/, '')).toBe("does not match the channel's content");
  expect(await replacing('"followers":[[2,', '"followers":[[9,')).toBe(
    'refers to people or messages that do not exist',
  );
});
