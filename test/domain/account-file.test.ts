import { expect, it } from 'vitest';
import type { FilePart } from '../../src/features/identity/account-export/account-file.js';
import { actorOf, joinAs, operator, reasonOf, startService } from '../testkit/domain/admin.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { say } from '../testkit/domain/test-chat.js';

type Line = { readonly type: string; readonly [name: string]: unknown };

/** All lines, with what each part had. */
async function fileOf(read: (pageToken: string) => Promise<FilePart>) {
  const lines: Line[] = [];
  let parts = 0;
  for (let pageToken = ''; ;) {
    const { text, nextPageToken } = await read(pageToken);
    parts += 1;
    expect(text === '' || text.endsWith('\n')).toBe(true);
    lines.push(...text.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line) as Line])));
    const isOver = nextPageToken === '';
    // Nothing that was cut off looks complete.
    expect(lines.at(-1)?.type === 'end').toBe(isOver);
    if (isOver) break;
    pageToken = nextPageToken;
  }
  expect(lines.at(-1)).toEqual({ type: 'end', lines: lines.length - 1 });
  return { lines, parts, texts: lines.flatMap(({ text }) => (typeof text === 'string' ? [text] : [])) };
}

it('has all of a person for that person, and for administrators nothing that others wrote', async () => {
  const { first } = await startService();
  const { chat } = first;
  const [ann, ben] = [await joinAs(first, 'Ann', 'owner'), await first.join('ben')];
  await first.join('eve');
  const { conversationId, seq } = await say(chat, ben, 'ann', 'from ben');
  const changed = { conversationId, seq, text: 'from ben, later', clientEditId: 'e1' };
  await chat.changes.edit(ben, changed);
  const answer = await say(chat, ann, 'ben', 'from ann');
  await chat.changes.react(ben, { conversationId, seq: answer.seq, emoji: '👍', remove: false });
  const gone = await say(chat, ben, 'ann', 'taken back');
  await chat.messages.delete(ben, { conversationId, seqs: [gone.seq], forEveryone: true });
  await say(chat, ann, 'eve', 'not for ben');
  await chat.drafts.save(ben, { conversationId, text: 'not sent yet', knownVersion: 0 });
  await chat.blocks.block(ben, 'eve');
  await chat.profiles.set(ben, { status: 'on call' });
  const request = groupOf({ title: 'Left by ben', usernames: ['ben'] });
  const group = (await chat.groups.create(ann, request)).id;
  await write(chat, ben, group, 'said in the group');
  await write(chat, ann, group, 'answered in the group');
  await chat.groups.leave(ben, group);
  await write(chat, ann, group, 'after ben has left');

  const own = await fileOf((pageToken) => chat.accountFiles.own(ben, pageToken));
  expect(own.texts).toEqual(['from ben, later', 'from ann', 'said in the group']);
  const ofKind = (type: string) => own.lines.filter((line) => line.type === type);
  expect(ofKind('header')).toMatchObject([{ format: 'holdfast-account', version: 1 }]);
  expect(ofKind('account')).toMatchObject([{ username: 'ben', status: 'on call', role: 'member' }]);
  expect(ofKind('session')).toHaveLength(1);
  expect(ofKind('block')).toMatchObject([{ username: 'eve' }]);
  expect(ofKind('conversation')).toMatchObject([{ id: conversationId, with: 'Ann', draft: 'not sent yet' }]);
  expect(ofKind('group')).toEqual([{ type: 'group', id: group, member: false }]);
  expect(ofKind('reaction')).toMatchObject([{ conversation_id: conversationId, seq: 2, emoji: '👍' }]);
  expect(ofKind('message')[0]).toMatchObject({ sender: 'ben', earlier: [{ text: 'from ben' }] });

  const other = await fileOf((pageToken) =>
    chat.accountFiles.ofOther(actorOf(ann), { username: 'ben', pageToken }),
  );
  expect(other.texts).toEqual(['from ben, later', 'said in the group']);
  expect(other.lines.filter(({ type }) => type === 'group')).toMatchObject([{ title: 'Left by ben' }]);
  for (const text of [...own.lines, ...other.lines].map((line) => JSON.stringify(line)))
    expect(text).not.toMatch(/plain correct horse|password|token/);
  expect(JSON.stringify(other.lines)).not.toContain('not sent yet');
  const log = (await chat.auditLog.list(operator, { username: 'ben', actsOnly: true, ...page })).items;
  expect(log.filter(({ action }) => action === 'account.export')).toMatchObject([
    { actor: 'Ann', subject: 'ben' },
  ]);
});

const page = { pageSize: 0, pageToken: '' };

it('comes in parts of limited size, each of which can come from another node', async () => {
  const { first, nodes } = await startService(2);
  const { chat } = first;
  const [ann, ben] = [await joinAs(first, 'ann', 'administrator'), await first.join('ben')];
  const long = 'x'.repeat(4_000);
  for (let i = 1; i <= 150; i += 1) await say(chat, i % 3 ? ben : ann, i % 3 ? 'ann' : 'ben', `${i} ${long}`);
  let turn = 0;
  const next = () => (nodes[(turn += 1) % 2] ?? first).chat.accountFiles;
  const own = await fileOf((pageToken) => next().own(ben, pageToken));
  expect(own.parts).toBeGreaterThan(2);
  expect(own.texts.map((text) => Number.parseInt(text, 10))).toEqual(
    Array.from({ length: 150 }, (_, i) => i + 1),
  );
  const request = (pageToken: string) => ({ username: 'ben', pageToken });
  const other = await fileOf((pageToken) => next().ofOther(actorOf(ann), request(pageToken)));
  expect(other.texts).toHaveLength(100);
  const log = (await chat.auditLog.list(operator, { username: 'ben', actsOnly: true, ...page })).items;
  expect(log.filter(({ action }) => action === 'account.export')).toHaveLength(1);

  // A part without an entry in the log is not given: here one that was made for somebody else.
  const cat = await joinAs(first, 'cat', 'administrator');
  const { nextPageToken } = await chat.accountFiles.ofOther(actorOf(ann), request(''));
  const taken = chat.accountFiles.ofOther(actorOf(cat), request(nextPageToken));
  expect(await reasonOf(taken)).toBe('PAGE_TOKEN_INVALID');
  const ofAnn = chat.accountFiles.ofOther(actorOf(cat), { username: 'ann', pageToken: '' });
  expect(await reasonOf(ofAnn)).toBe('SERVICE_OWNERS_ONLY');
  expect(await reasonOf(chat.accountFiles.ofOther(actorOf(ben), request('')))).toBe('ADMINISTRATORS_ONLY');
  const nobody = chat.accountFiles.ofOther(operator, { username: 'nobody', pageToken: '' });
  expect(await reasonOf(nobody)).toBe('ACCOUNT_NOT_FOUND');
});
