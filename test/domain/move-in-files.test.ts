import { expect, it } from 'vitest';
import { claim, folderOf, leftOut, move, said, seenBy, slackTeam, total } from '../testkit/data/imports.js';
import { bodyOf, exportText } from '../testkit/data/transfer.js';
import { bytesOf, filesOnDisk } from '../testkit/domain/files.js';
import { directIndex } from '../testkit/domain/search-index.js';
import { startChat } from '../testkit/domain/test-chat.js';

const names = { F1: 'chart.txt', F2: 'chart.txt', F3: 'tide.txt', F4: 'gone.txt', F5: 'map.txt' };
type Id = keyof typeof names;

/** An export that has the contents of only these files. */
async function exportWith(...ids: readonly Id[]): Promise<string> {
  const files = (...some: readonly Id[]) => ({ files: some.map((id) => ({ id, name: names[id] })) });
  return folderOf(
    slackTeam({
      'deck/2020-09-13.json': [
        said(1, 'UI', 'look', files('F1', 'F2', 'F3')),
        said(2, 'UI', 'oops', files('F4')),
      ],
      'D1/2020-09-13.json': [said(4, 'UJ', '', files('F5'))],
      ...Object.fromEntries(ids.map((id) => [`__uploads/${id}/${names[id]}`, `content of ${id}`])),
    }),
  );
}

it('a later import adds the files that were left out, but not to a deleted message', async () => {
  const { chat, store } = await startChat({ files: await filesOnDisk(), search: { index: directIndex() } });
  await move(chat, await exportWith('F1'));
  const [ida, jon] = [await claim(chat, 'ida'), await claim(chat, 'jon')];
  const conversationId = (await seenBy(chat, ida)).deck?.id ?? '';
  await chat.messages.delete(ida, { conversationId, seqs: [3], forEveryone: true });
  const found = async () =>
    (await chat.search.find(jon, { query: 'has:file', pageSize: 0, pageToken: '' })).hits.length;
  expect(await found()).toBe(1);

  const more = await exportWith('F1', 'F2', 'F4', 'F5');
  for (const report of [await move(chat, more, { dryRun: true }), await move(chat, more)]) {
    expect([total(report, 'files', 'added'), total(report, 'files', 'there')]).toEqual([2, 1]);
    expect(leftOut(report)).toEqual(['#deck: 1 files file_missing', '#deck: 1 files message_there']);
  }
  const seen = await seenBy(chat, jon);
  expect(seen.deck?.lines).toEqual(['ida: look\n[File not imported: tide.txt]', 'ida: ']);
  const contents: string[] = [];
  for (const message of [...(seen.deck?.messages ?? []), ...(seen.ida?.messages ?? [])]) {
    expect(message.editTime ?? 0).toBe(0);
    for (const { id: fileId, size } of message.files ?? []) {
      const opened = await chat.files.open(jon, {
        fileId,
        message: { conversationId: message.conversationId, seq: message.seq },
      });
      contents.push((await bytesOf(opened.read(0, size))).toString());
    }
  }
  expect(contents).toEqual(['content of F1', 'content of F2', 'content of F5']);
  expect(await found()).toBe(2);

  const before = bodyOf(await exportText(store));
  expect(total(await move(chat, more), 'files', 'there')).toBe(3);
  expect(bodyOf(await exportText(store))).toEqual(before);
  expect(await exportText(store)).toContain('map.txt');
});

it("imports the files in slackdump's folders of attachments", async () => {
  const { chat } = await startChat({ files: await filesOnDisk() });
  const files = ['F1', 'F12', 'F2'].map((id) => ({ id, name: 'sea-chart.txt' }));
  const team = slackTeam({
    'deck/2020-09-13.json': [said(1, 'UI', 'look', { files })],
    'deck/attachments/F12-sea-chart.txt': 'north',
    'attachments/F2-sea-chart.txt': 'south-west',
  });
  await move(chat, await folderOf(team));
  const { deck } = await seenBy(chat, await claim(chat, 'ida'));
  expect(deck?.messages.flatMap((message) => message.files ?? []).map(({ size }) => size)).toEqual([5, 10]);
});
