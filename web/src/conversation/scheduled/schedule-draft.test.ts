import { Code } from '@connectrpc/connect';
import { expect, it, vi } from 'vitest';
import { ClientError } from '../../../../src/client/client-error.js';
import type { ChatEvent } from '../../../../src/client/types.js';
import type { OpenSession } from '../../session/app.js';
import { Drafts } from '../../session/drafts/drafts.js';
import { localStore } from '../../browser/page-storage.js';
import { attemptsIn, takeDoubt } from './attempts.js';
import { scheduleDraft } from './schedule-draft.js';
import { ScheduledList } from './scheduled-list.js';
import { watchAttempts } from './watch-attempts.js';

const timeline = { threadSeq: undefined, target: () => ({ username: 'ben' }) };

/** Schedules a text, whose answer is lost. Returns the drafts after a reload. */
async function afterLostAnswer(accountId: string): Promise<Drafts> {
  const drafts = new Drafts(accountId, localStore);
  drafts.set('ben', 'Hello');
  const schedule = async () => Promise.reject(ClientError.lost());
  const call = scheduleDraft(drafts, 'ben', { timeline, extras: {}, newId: 'first', schedule });
  expect(drafts.get('ben')).toBe('');
  await expect(call).rejects.toThrow(ClientError);
  return new Drafts(accountId, localStore);
}

it('tries again with the same id after a reload', async () => {
  const drafts = await afterLostAnswer('ann');
  const ids: string[] = [];
  const schedule = async ({ id }: { readonly id: string }) => Promise.resolve(void ids.push(id));
  await scheduleDraft(drafts, 'ben', { timeline, extras: {}, newId: 'second', schedule });
  expect([ids, drafts.names()]).toEqual([['first'], []]);
});

it('warns once before a text is sent that may be scheduled', async () => {
  const drafts = await afterLostAnswer('cleo');
  expect(takeDoubt(drafts, { ...timeline, target: () => ({ username: 'dan' }) }, 'Hello')).toBe(false);
  const texts = ['Goodbye', 'Hello, Ben', 'Hello, Ben'];
  expect(texts.map((text) => takeDoubt(drafts, timeline, text))).toEqual([false, true, false]);
});

it('adds a message if that of the earlier attempt was edited', async () => {
  const drafts = await afterLostAnswer('dan');
  const calls = {
    schedule: vi.fn(async (request: { readonly id: string }) =>
      Promise.resolve(request.id === 'first' ? { text: 'Edited', sendTime: 1 } : request),
    ),
    update: vi.fn(),
    list: async () => Promise.resolve([]),
  };
  const model = { subscribe: vi.fn(), on: vi.fn(), getSnapshot: () => ({ connection: {} }) };
  const list = ScheduledList.of({
    model,
    session: { client: { extend: () => calls } },
  } as unknown as OpenSession);
  await scheduleDraft(drafts, 'ben', {
    timeline,
    extras: {},
    newId: 'second',
    schedule: async (request) => list.schedule({ ...request, sendTime: 2 }),
  });
  expect(calls.schedule.mock.lastCall).toMatchObject([{ id: 'second', text: 'Hello' }]);
  expect([calls.update.mock.calls, drafts.names()]).toEqual([[], []]);
});

it('forgets a refused attempt, but not an earlier one', async () => {
  const drafts = await afterLostAnswer('eve');
  const schedule = async () => Promise.reject(new ClientError(Code.InvalidArgument, 'REFUSED', 'No.'));
  for (const text of ['Hello', 'Goodbye']) {
    drafts.set('ben', text);
    await expect(
      scheduleDraft(drafts, 'ben', { timeline, extras: {}, newId: 'second', schedule }),
    ).rejects.toThrow('No.');
    expect(attemptsIn(drafts)).toMatchObject([{ id: 'first', isInDoubt: true }]);
  }
});

it('forgets an attempt when its field is emptied, not when the draft gets another name', async () => {
  const drafts = await afterLostAnswer('finn');
  watchAttempts(drafts, { on: () => () => undefined });
  drafts.rename('ben', 'id 1');
  await expect.poll(() => attemptsIn(drafts)).toMatchObject([{ draft: 'id 1' }]);
  drafts.set('id 1', '');
  await expect.poll(() => drafts.names()).toEqual([]);
});

it('keeps an attempt while it runs, and forgets it when the user is out of its group', async () => {
  const drafts = new Drafts('gus', localStore);
  const on = vi.fn<(listener: (event: ChatEvent) => void) => () => void>(() => () => undefined);
  watchAttempts(drafts, { on });
  drafts.set('id g', 'Hello');
  const group = { threadSeq: undefined, target: () => ({ conversationId: 'g' }) };
  const schedule = async () => Promise.reject(ClientError.lost());
  await expect(
    scheduleDraft(drafts, 'id g', { timeline: group, extras: {}, newId: 'first', schedule }),
  ).rejects.toThrow(ClientError);
  expect(attemptsIn(drafts)).toHaveLength(1);
  on.mock.lastCall?.[0]({ type: 'conversationLeft', conversationId: 'g' });
  expect(attemptsIn(drafts)).toEqual([]);
});
