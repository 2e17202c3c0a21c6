import { expect, it } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { directIndex } from '../testkit/domain/search-index.js';
import { startChat } from '../testkit/domain/test-chat.js';

const operator = { kind: 'operator', name: 'root' } as const;

async function outcome(request: Promise<unknown>): Promise<string> {
  return request.then(
    () => 'ok',
    (error: unknown) => (error instanceof ChatError ? error.reason : String(error)),
  );
}

/** Ben is in neither group. */
async function start() {
  const { chat, join } = await startChat({ search: { index: directIndex() } });
  const [ann, ben] = [await join('ann'), await join('ben')];
  const secret = await chat.groups.create(ann, groupOf({ handle: 'secret', usernames: [] }));
  const open = await chat.groups.create(ann, groupOf({ handle: 'open', join: 'open', usernames: [] }));
  const search = async (caller: Caller, query: string) =>
    outcome(chat.search.find(caller, { query, pageSize: 0, pageToken: '' }));
  const outcomes = async (caller: Caller, handle: string, conversationId: string) => [
    await outcome(chat.conversations.get(caller, { handle })),
    await outcome(chat.conversations.get(caller, { conversationId })),
    ...(await Promise.all(
      ['in:#', '-in:#', 'in: #', 'in:'].map(async (filter) => search(caller, `x ${filter}${handle}`)),
    )),
  ];
  const none = async (caller: Caller) => outcomes(caller, 'nothing', `g${'A'.repeat(22)}`);
  return { chat, ann, ben, guest: { ...ben, guest: true } as const, secret, open, search, outcomes, none };
}

it('treats a private group like none for outsiders', async () => {
  const { ann, ben, secret, search, outcomes, none } = await start();
  expect(await outcomes(ben, 'secret', secret.id)).toEqual(await none(ben));
  expect(await search(ann, 'x in:#secret')).toBe('ok');
});

it('treats an open group like none for guests and bots', async () => {
  const { ben, guest, open, outcomes, none } = await start();
  for (const caller of [guest, { ...ben, scope: 'read', reach: 'all' } as const])
    expect(await outcomes(caller, 'open', open.id)).toEqual(await none(caller));
  expect(await outcomes(ben, 'open', open.id)).toContain('GROUP_NOT_JOINED');
});

it("confirms no team's name to a guest", async () => {
  const { chat, ben, guest, search } = await start();
  await chat.teams.create(operator, { name: 'layoffs', usernames: ['ben'] });
  const outcomes = async (name: string) => [
    await search(guest, `x from:${name}`),
    await search(guest, `x in:${name}`),
    await outcome(chat.blocks.block(guest, name)),
  ];
  expect(await outcomes('layoffs')).toEqual(await outcomes('nobody'));
  expect((await chat.accountFiles.own(ben, '')).text).toContain('layoffs');
  await chat.administration.setRole(operator, { username: 'ben', role: 'guest' });
  expect((await chat.accountFiles.own(guest, '')).text).not.toContain('layoffs');
  const request = { username: 'ben', pageToken: '' };
  expect((await chat.accountFiles.ofOther(operator, request)).text).toContain('layoffs');
});
