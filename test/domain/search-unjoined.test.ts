import { expect, it, onTestFinished, vi } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { PreviewableGroups } from '../../src/features/messaging/search/previewable-groups.js';
import { actorOf, joinAs, operator, reasonOf } from '../testkit/domain/admin.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { directIndex } from '../testkit/domain/search-index.js';
import { startChat } from '../testkit/domain/test-chat.js';

const page = { pageSize: 0, pageToken: '' };

/** Ann's group #ops, which Ben can preview. */
async function start() {
  const started = await startChat({ search: { index: directIndex() } });
  const { chat, join } = started;
  const [ann, ben] = [await join('ann'), await join('ben')];
  const create = async (handle: string, settings: Parameters<typeof groupOf>[0] = {}) => {
    const { id } = await chat.groups.create(
      ann,
      groupOf({ title: handle, handle, join: 'open', preview: true, ...settings }),
    );
    await write(chat, ann, id, `kettle ${handle}`);
    return { conversationId: id };
  };
  const ops = await create('ops', { title: 'Night shift' });
  const find = async (caller: Caller, query = 'kettle') =>
    (await chat.search.find(caller, { ...page, query, includeUnjoined: true })).hits;
  const texts = async (caller: Caller, query?: string) =>
    (await find(caller, query)).map(({ message }) => message.text).sort();
  return { ...started, ann, ben, ops, create, find, texts };
}

it('covers groups with a preview only on request, and says which are not joined', async () => {
  const { chat, ann, ben, ops, create, find, texts } = await start();
  await create('closed', { preview: false });
  await create('private', { join: 'invited', preview: false });
  expect((await chat.search.find(ben, { ...page, query: 'kettle' })).hits).toEqual([]);
  expect(await find(ben)).toMatchObject([
    {
      message: { text: 'kettle ops' },
      unjoinedGroup: { handle: 'ops', title: 'Night shift', joined: false },
    },
  ]);

  await create('later');
  await write(chat, ann, ops.conversationId, 'kettle again');
  expect(await texts(ben)).toEqual(['kettle again', 'kettle later', 'kettle ops']);
  await chat.groups.join(ben, ops);
  expect((await find(ben)).flatMap(({ unjoinedGroup }) => unjoinedGroup?.handle ?? [])).toEqual(['later']);
  expect(await texts(ben)).toHaveLength(3);
});

it('finds nothing for guests, bots and banned people', async () => {
  const started = await start();
  const { chat, ann, ben, ops, texts } = started;
  const cat = await started.join('cat');
  await chat.groups.join(cat, ops);
  expect(await texts(ben)).toEqual(['kettle ops']);
  const outsiders = [await joinAs(started, 'gus', 'guest'), { ...ben, scope: 'read' } as const];
  for (const caller of outsiders) expect(await texts(caller)).toEqual([]);
  // Ben was never a member, and Cat was.
  for (const username of ['ben', 'cat']) await chat.groups.removeMember(ann, { ...ops, username, ban: true });
  for (const caller of [...outsiders, ben, cat]) {
    expect(await texts(caller)).toEqual([]);
    expect(await reasonOf(texts(caller, 'in:#"Night shift"'))).toBe('GROUP_NOT_FOUND');
  }
});

it('finds what the preview shows: no private history, except for those who were there', async () => {
  const { chat, join, ann, ben, ops, texts } = await start();
  const cat = await join('cat');
  await chat.groups.join(cat, ops);
  await chat.groups.update(ann, { ...ops, history: 'sinceJoining' });
  await write(chat, ann, ops.conversationId, 'kettle secret');
  await chat.groups.leave(cat, ops.conversationId);
  await write(chat, ann, ops.conversationId, 'kettle after');
  expect(await texts(ben)).toEqual(['kettle ops']);
  expect(await texts(cat)).toEqual(['kettle ops', 'kettle secret']);
});

it.each([{ preview: false }, { join: 'invited' }] as const)(
  'ends at once after %o, also on a node whose feed has stopped',
  async (change) => {
    const { chat, store, ann, ben, ops, texts } = await start();
    const other = await startChat({ store });
    expect(await texts(ben)).toEqual(['kettle ops']);
    vi.spyOn(PreviewableGroups.prototype, 'take').mockReturnValue();
    onTestFinished(() => void vi.restoreAllMocks());
    await other.chat.groups.update(ann, { ...ops, ...change });
    expect(await texts(ben)).toEqual([]);
    expect(await reasonOf(chat.search.find(ben, { ...page, ...ops, query: 'kettle' }))).not.toBe('none');
  },
);

it('applies in: and from: to groups that are not joined', async () => {
  const { chat, join, ben, create, texts } = await start();
  const cat = await join('cat');
  const dev = await create('dev');
  await chat.groups.join(cat, dev);
  await write(chat, cat, dev.conversationId, 'kettle of cat');
  await chat.groups.leave(cat, dev.conversationId);
  for (const filter of ['in:#ops', 'in:ops', 'in:#"night shift"', '-in:#dev'])
    expect(await texts(ben, `kettle ${filter}`), filter).toEqual(['kettle ops']);
  expect(await texts(ben, 'from:cat')).toEqual(['kettle of cat']);
  expect(await texts(ben, 'kettle -from:cat')).toEqual(['kettle dev', 'kettle ops']);
});

it('reads no more of the store when there are more public groups', async () => {
  const { store, join, ben, create, texts } = await start();
  await join('cat');
  const reads = vi.spyOn(store, 'read');
  const cost = async () => {
    await texts(ben, 'ops');
    reads.mockClear();
    expect([await texts(ben, 'ops'), await texts(ben, 'from:cat')]).toEqual([['kettle ops'], []]);
    return reads.mock.calls.flatMap(([requests]) => requests).length;
  };
  const few = await cost();
  for (let i = 0; i < 40; i += 1) await create(`room${i}`);
  expect(await cost()).toBeLessThan(few + 20);
});

it('lets only administrators turn on the preview of an existing public group, and logs it', async () => {
  const { chat, ann, ben, create, texts } = await start();
  const old = await create('old', { preview: false });
  const secret = await create('secret', { join: 'invited', preview: false });
  const archived = await create('archived', { preview: false });
  await chat.groupAdministration.setReadOnly(operator, archived, true);
  const set = async (group: typeof old, preview: boolean, actor = operator) =>
    reasonOf(chat.groupAdministration.setPreview(actor, group, preview));
  expect(await set(old, true, actorOf(ann))).toBe('ADMINISTRATORS_ONLY');
  expect(await set(secret, true)).toBe('GROUP_NOT_OPEN');
  expect(await set(archived, true)).toBe('GROUP_ARCHIVED');
  expect(await texts(ben)).toEqual(['kettle ops']);

  expect([await set(old, true), await set(old, true)]).toEqual(['none', 'none']);
  expect(await texts(ben)).toEqual(['kettle old', 'kettle ops']);
  await set(old, false);
  expect(await texts(ben)).toEqual(['kettle ops']);
  const { items } = await chat.auditLog.list(operator, { ...page, username: '', actsOnly: true });
  expect(items.filter(({ action }) => action.includes('preview'))).toMatchObject([
    { action: 'group.preview-off', subject: '#old' },
    { action: 'group.preview-on', subject: '#old' },
  ]);
});

it('gives a private group that becomes public no preview by itself', async () => {
  const { chat, ann, ben, create, texts } = await start();
  const secret = await create('secret', { join: 'invited', history: 'all', preview: false });
  await chat.groups.update(ann, { ...secret, join: 'open' });
  expect(await texts(ben)).toEqual(['kettle ops']);
});
