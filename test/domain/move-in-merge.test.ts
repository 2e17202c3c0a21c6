// Channels of an export whose names are taken: merged into existing channels, or imported under other names.
import { expect, it } from 'vitest';
import type { HistoryImportOptions } from '../../src/data/importers/import-history.js';
import type { ImportTarget } from '../../src/model/imports.js';
import {
  claim,
  epoch,
  folderOf,
  leftOut,
  move,
  printed,
  said,
  seenBy,
  slackTeam,
  total,
} from '../testkit/data/imports.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { operator, reasonOf } from '../testkit/domain/admin.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { directIndex } from '../testkit/domain/search-index.js';
import { startChat } from '../testkit/domain/test-chat.js';

const more = { 'deck/2020-09-14.json': [said(90_000, 'UK', 'next day')] };

async function start() {
  const started = await startChat({ search: { index: directIndex() } });
  const { chat, join } = started;
  const [ann, ben] = [await join('ann'), await join('ben')];
  const create = async (handle: string, isOpen: boolean) => {
    const access = isOpen ? ({ join: 'open', preview: true } as const) : {};
    return (await chat.groups.create(ann, groupOf({ title: `Our ${handle}`, handle, ...access }))).id;
  };
  const find = async (query: string) => {
    const { hits } = await chat.search.find(ben, {
      pageSize: 0,
      pageToken: '',
      query,
      includeUnjoined: true,
    });
    return hits.map(({ message }) => message.text);
  };
  return { ...started, ann, ben, create, find, path: await folderOf(slackTeam()) };
}

it('merges into an unused channel with the original times, and remembers that', async () => {
  const { chat, store, ann, create, find, path } = await start();
  const id = await create('deck', true);
  const before = await exportText(store);
  const plain = await move(chat, path, { dryRun: true });
  expect(plain.conversations.find(({ key }) => key === 'C1')).toMatchObject({
    label: '#deck-slack',
    merged: false,
    taken: { handle: 'deck', open: true, hasMessages: false, obstacle: undefined },
  });
  const trial = await move(chat, path, { merge: ['*'], dryRun: true });
  expect(await exportText(store)).toBe(before);
  const report = await move(chat, path, { merge: ['*'] });
  for (const { conversations } of [trial, report])
    expect(conversations.find(({ key }) => key === 'C1')).toMatchObject({
      label: '#deck',
      merged: true,
      result: 'added',
      tally: { late: 0, counts: { messages: { added: 2 }, members: { added: 3 } } },
    });
  expect(await find('ahoy')).toEqual(['ahoy']);

  const again = await move(chat, await folderOf(slackTeam(more)));
  expect(total(again, 'messages', 'added')).toBe(1);
  const seen = await seenBy(chat, await claim(chat, 'kim'));
  expect(Object.keys(seen)).toEqual(['Our deck']);
  expect(seen['Our deck']).toMatchObject({ id, lines: ['ida: ahoy', 'jon: hello', 'kim: next day'] });
  expect(seen['Our deck']?.messages[0]?.createTime).toBe((epoch + 1) * 1_000);
  expect((await seenBy(chat, ann))['Our deck']?.group).toMatchObject({ role: 'owner' });

  const copy = await openStore();
  await importText(copy, await exportText(store));
  const moved = await move((await startChat({ store: copy })).chat, await folderOf(slackTeam(more)));
  expect(moved.conversations.find(({ key }) => key === 'C1')).toMatchObject({ label: '#deck', merged: true });
  expect(total(moved, 'messages', 'added')).toBe(0);
});

it('appends to a channel in use, and stores nothing twice after an interruption', async () => {
  const { chat, ann, create, path } = await start();
  await write(chat, ann, await create('lobby', true), 'ours');
  const target = chat.imports.as(operator);
  const broken: ImportTarget = {
    ...target,
    messages: async (request) => {
      await target.messages(request);
      throw new Error('cut off');
    },
  };
  const options = { merge: ['deck=lobby'] };
  await expect(move(broken, path, options)).rejects.toThrow('cut off');
  expect(printed(await move(chat, path, options))).toContain(
    'deck is merged into the existing channel #lobby.',
  );
  expect((await seenBy(chat, ann))['Our lobby']?.lines).toEqual([
    'ann: ours',
    'ida: [2020-09-13 12:26 UTC]\nahoy',
    'jon: [2020-09-13 12:26 UTC]\nhello',
  ]);
});

it('refuses choices that cannot work or would publish private history, before it changes anything', async () => {
  const { chat, store, create, path } = await start();
  await create('bridge', true);
  await create('old', true);
  await chat.groupAdministration.setReadOnly(operator, { handle: 'old' }, true);
  const before = await exportText(store);
  const refusals: readonly (readonly [Partial<HistoryImportOptions>, string])[] = [
    [{ merge: ['bridge'] }, 'everyone could read the private history'],
    [{ merge: ['deck=bridge'], closed: true }, 'everyone could read the private history'],
    [{ merge: ['deck=old'] }, 'it is archived'],
    [{ merge: ['deck'] }, 'it does not exist'],
    [{ merge: ['dek'] }, 'no channel named dek'],
    [{ renameChannel: ['deck=bridge'] }, 'that name is taken'],
    [{ renameChannel: ['deck=a b'] }, 'not a valid channel name'],
    [{ renameChannel: ['deck=one', 'bridge=ONE'] }, 'more than one channel'],
    [{ merge: ['deck=bridge'], renameChannel: ['C1=one'] }, 'more than one choice'],
  ];
  for (const [options, text] of refusals) await expect(move(chat, path, options)).rejects.toThrow(text);
  expect(await exportText(store)).toBe(before);

  const options = { merge: ['*'], renameChannel: ['deck=upper-deck'] };
  await move(chat, path, options);
  const { conversations } = await move(chat, path, options);
  expect(conversations.slice(0, 2).map(({ label }) => label)).toEqual(['#bridge-slack', '#upper-deck']);
  await expect(move(chat, path, { merge: ['deck=bridge'] })).rejects.toThrow(
    'already imported as #upper-deck',
  );
});

it('adds nobody to a private channel, removes nobody, and names who can read the history', async () => {
  const { chat, ann, create, path } = await start();
  await write(chat, ann, await create('bridge', false), 'our secret');
  for (const dryRun of [true, false]) {
    const report = await move(chat, path, { merge: ['bridge'], dryRun });
    expect(report.conversations[0]?.tally).toMatchObject({ newReaders: ['ann'], withheld: ['jon', 'ida'] });
    expect(printed(report)).toContain('but are not in the exported channel: ann.');
  }
  expect((await seenBy(chat, ann))['Our bridge']?.lines).toHaveLength(2);
  expect(Object.keys(await seenBy(chat, await claim(chat, 'ida')))).not.toContain('Our bridge');
});

it('adds no guest to a public channel that has messages, and names them', async () => {
  const { chat, ann, create } = await start();
  await write(chat, ann, await create('deck', true), 'for members only');
  const users = ['ida', 'jon', 'kim'].map((name) => {
    return { id: `U${name[0]?.toUpperCase()}`, name, profile: {}, is_restricted: name === 'kim' };
  });
  const path = await folderOf(slackTeam({ 'users.json': users }));
  for (const dryRun of [true, false]) {
    const report = await move(chat, path, { merge: ['deck'], dryRun });
    expect(printed(report)).toContain('earlier messages (its members can add them): kim.');
  }
  expect(Object.keys(await seenBy(chat, await claim(chat, 'kim')))).not.toContain('Our deck');
  expect(Object.keys(await seenBy(chat, await claim(chat, 'ida')))).toContain('Our deck');
});

it('keeps an archived channel archived, and names what a newer export cannot add to it', async () => {
  const { chat, find } = await start();
  const channels = { 'channels.json': [{ id: 'C1', name: 'deck', members: ['UI'], is_archived: true }] };
  await move(chat, await folderOf(slackTeam(channels)));
  const ida = await claim(chat, 'ida');
  const { id = '', lines } = (await seenBy(chat, ida)).deck ?? {};
  expect(lines).toEqual(['ida: ahoy', 'jon: hello']);
  expect(await reasonOf(write(chat, ida, id, 'anyone?'))).toBe('GROUP_ARCHIVED');
  const newer = await folderOf(slackTeam({ ...channels, ...more }));
  expect(leftOut(await move(chat, newer))).toEqual(['#deck: 1 messages archived_here']);
  await chat.groupAdministration.setReadOnly(operator, { handle: 'deck' }, false);
  await move(chat, newer);
  expect(await find('next day')).toEqual(['[2020-09-14 13:26 UTC]\nnext day']);
});

it('lets everybody search and read an imported public archive, until an admin archives it', async () => {
  const { chat, store, ben, find } = await start();
  const archive = { members: ['UI'], is_archived: true };
  const files = {
    'channels.json': [{ id: 'C1', name: 'deck', ...archive }],
    'groups.json': [{ id: 'G1', name: 'bridge', ...archive }],
  };
  await move(chat, await folderOf(slackTeam(files)));
  const { id = '' } = (await seenBy(chat, await claim(chat, 'ida'))).deck ?? {};
  const read = async () => chat.changes.listVersions(ben, { conversationId: id, seq: 2 });
  expect([await find('ahoy'), await find('course')]).toEqual([['ahoy'], []]);
  expect(await read()).toMatchObject([{ text: 'ahoy' }]);
  expect(await reasonOf(chat.groups.join(ben, { conversationId: id }))).toBe('GROUP_ARCHIVED');
  expect(
    (await chat.groups.list(ben, { pattern: '', pageSize: 1, pageToken: '', conversationId: id })).items,
  ).toMatchObject([{ readOnly: true }]);
  // Search results and mentions name the channel by its handle.
  const listed = async (pattern: string) =>
    (await chat.groups.list(ben, { pattern, pageSize: 9, pageToken: '' })).items.map((one) => one.id);
  expect([await listed('Deck'), await listed('de*'), await listed('bridge')]).toEqual([[id], [], []]);
  const copy = await openStore();
  await importText(copy, await exportText(store));
  expect((await exportText(copy)).match(/"archive_preview"/g)).toHaveLength(1);

  for (const readOnly of [false, true])
    await chat.groupAdministration.setReadOnly(operator, { handle: 'deck' }, readOnly);
  expect([await find('ahoy'), await listed('deck')]).toEqual([[], []]);
  expect(await reasonOf(read())).toBe('CONVERSATION_NOT_FOUND');
});
