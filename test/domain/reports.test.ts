import { expect, it } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import type { Chat } from '../../src/features/create-chat.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { Subscriber, say, startChat } from '../testkit/domain/test-chat.js';

const page = { pageSize: 0, pageToken: '' };

/** Ann owns a group, ben moderates it, cat and dan are members. */
async function startGroup() {
  const { chat, join } = await startChat();
  const people = [await join('ann'), await join('ben'), await join('cat'), await join('dan')] as const;
  const usernames = ['ben', 'cat', 'dan'];
  const { id } = await chat.groups.create(people[0], groupOf({ usernames, history: 'sinceJoining' }));
  await chat.groups.setRole(people[0], { conversationId: id, username: 'ben', role: 'moderator' });
  return { chat, join, people, id };
}

async function countFor(chat: Chat, caller: Caller, conversationId: string): Promise<number> {
  return (await chat.conversations.get(caller, { conversationId })).group?.reportCount ?? 0;
}

it('shows moderators what members have reported, until the message is deleted or they are done', async () => {
  const { chat, people, id } = await startGroup();
  const [ann, ben, cat, dan] = people;
  const first = await write(chat, dan, id, 'rude');
  const second = await write(chat, dan, id, 'very rude');
  const moderator = new Subscriber(chat, ben, { kinds: ['group'] });
  const member = new Subscriber(chat, cat, { kinds: ['group'] });
  const { resumeToken } = await moderator.next();
  await member.next();
  const report = async (caller: Caller, seq: number, reason = '') =>
    chat.reports.report(caller, { conversationId: id, seq, reason });
  await report(cat, first.seq, 'insults');
  await report(cat, first.seq, 'again');
  await report(ann, first.seq);
  await report(cat, second.seq);
  await moderator.until(
    ({ body }) => body.type === 'conversation' && body.conversation.group?.reportCount === 2,
  );
  const page = { conversationId: id, pageSize: 1, pageToken: '' };
  const newest = await chat.reports.list(ben, page);
  expect(newest.items.map(({ message }) => message.text)).toEqual(['very rude']);
  const { items, nextPageToken } = await chat.reports.list(ben, { ...page, pageToken: newest.nextPageToken });
  expect(nextPageToken).toBe('');
  expect(items[0]?.message).toMatchObject({ text: 'rude', sender: 'dan' });
  expect(items[0]?.reports.map(({ reporter, reason }) => [reporter.username, reason])).toEqual([
    ['cat', 'insults'],
    ['ann', ''],
  ]);
  await chat.messages.delete(ben, { conversationId: id, seqs: [first.seq], forEveryone: true });
  expect(await countFor(chat, ben, id)).toBe(1);
  await chat.reports.dismiss(ann, { conversationId: id, seq: second.seq });
  await chat.reports.dismiss(ann, { conversationId: id, seq: second.seq });
  expect(await countFor(chat, ben, id)).toBe(0);
  expect((await chat.reports.list(ben, page)).items).toEqual([]);
  await write(chat, ann, id, 'the end');
  await member.message('the end');
  // Members are not told, and whoever moderates is, also after being away.
  expect(member.events.some(({ body }) => body.type === 'conversation')).toBe(false);
  await report(cat, first.seq + 1).catch(() => undefined);
  const away = new Subscriber(chat, ben, { resumeToken, kinds: ['group'] });
  await away.until(({ body }) => body.type === 'conversation' && body.conversation.group?.reportCount === 1);
});

it('shows nobody a message by a report who may not read it', async () => {
  const { chat, join, people, id } = await startGroup();
  const [ann, , cat, dan] = people;
  const { seq } = await write(chat, dan, id, 'old');
  await chat.reports.report(cat, { conversationId: id, seq, reason: '' });
  const eve = await join('eve');
  await chat.groups.addMembers(ann, { conversationId: id, usernames: ['eve'], allHistory: false });
  await expect(chat.reports.report(eve, { conversationId: id, seq, reason: '' })).rejects.toMatchObject({
    reason: 'MESSAGE_NOT_FOUND',
  });
  await chat.groups.setRole(ann, { conversationId: id, username: 'eve', role: 'moderator' });
  expect(await countFor(chat, eve, id)).toBe(0);
  const page = { conversationId: id, pageSize: 0, pageToken: '' };
  expect((await chat.reports.list(eve, page)).items).toEqual([]);
  await chat.reports.dismiss(eve, { conversationId: id, seq });
  expect(await countFor(chat, ann, id)).toBe(1);
  expect(await countFor(chat, cat, id)).toBe(0);
  await expect(chat.reports.list(cat, page)).rejects.toMatchObject({ reason: 'MODERATORS_ONLY' });
  await expect(chat.reports.dismiss(cat, { conversationId: id, seq })).rejects.toMatchObject({
    reason: 'MODERATORS_ONLY',
  });
});

it('refuses what cannot be reported, and too much from one member', async () => {
  const { chat, people, id } = await startGroup();
  const [, ben, cat, dan] = people;
  const { seq } = await write(chat, cat, id, 'mine');
  const direct = await say(chat, dan, 'cat', 'hello');
  const gone = await write(chat, dan, id, 'gone');
  await chat.messages.delete(dan, { conversationId: id, seqs: [gone.seq], forEveryone: true });
  const refused = async (request: object, reason: string) => {
    const whole = { conversationId: id, seq, reason: '', ...request };
    await expect(chat.reports.report(cat, whole)).rejects.toMatchObject({ reason });
  };
  await refused({}, 'OWN_MESSAGE_REPORTED');
  await refused({ seq: 1 }, 'EVENT_NOT_REPORTABLE');
  await refused({ seq: 0 }, 'MESSAGE_NOT_FOUND');
  await refused({ seq: 99 }, 'MESSAGE_NOT_FOUND');
  await refused({ seq: gone.seq }, 'MESSAGE_NOT_FOUND');
  const { conversationId } = direct;
  for (const call of [chat.reports.list(cat, { ...page, conversationId }), chat.reports.dismiss(cat, direct)])
    await expect(call).rejects.toMatchObject({ reason: 'REPORTS_IN_GROUPS_ONLY' });
  await refused({ conversationId: '' }, 'CONVERSATION_ID_MISSING');
  await refused({ reason: 'x'.repeat(501) }, 'REPORT_REASON_TOO_LONG');
  await refused({ reason: '\u0000' }, 'REPORT_REASON_INVALID');
  const sent = await Promise.all(
    Array.from({ length: 51 }, async (_, i) => write(chat, dan, id, `rude ${i}`)),
  );
  const outcomes = await Promise.allSettled(
    sent.map(async (message) =>
      chat.reports.report(cat, { conversationId: id, seq: message.seq, reason: '' }),
    ),
  );
  expect(outcomes.filter(({ status }) => status === 'fulfilled')).toHaveLength(50);
  expect(await countFor(chat, ben, id)).toBe(50);
  // Others can still report.
  const last = sent.at(-1)?.seq ?? 0;
  await chat.reports.report(ben, { conversationId: id, seq: last, reason: '' });
});
