import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import type { Caller, ServiceReport } from '../../src/chat/context/types.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { decodeKey } from '../../src/storage/kv/key-codec.js';
import type { Store } from '../../src/storage/kv/store.js';
import { actorOf, joinAs, operator, reasonOf, startService } from '../testkit/domain/admin.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { allPages, password, say, startChat, type TestChat } from '../testkit/domain/test-chat.js';
import { dyingAfter } from '../testkit/store/faulty-store.js';
import { storeOver } from '../testkit/store/store-over.js';

const page = { pageSize: 0, pageToken: '' };

/** Ann owns a group with ben and eve, who also writes to ben. Root runs the service, and is in neither. */
async function startAbuse(nodes = 1) {
  const { first, store, nodes: all } = await startService(nodes);
  const { chat } = first;
  const root = actorOf(await joinAs(first, 'root', 'administrator'));
  const [ann, ben, eve] = [await first.join('ann'), await first.join('ben'), await first.join('eve')];
  const { id } = await chat.groups.create(ann, groupOf({ title: 'Cooks', usernames: ['ben', 'eve'] }));
  const rude = await write(chat, eve, id, 'rude');
  const threat = await say(chat, eve, 'ben', 'a threat');
  return { first, store, nodes: all, chat, root, ann, ben, eve, id, rude, threat };
}

async function report({ chat }: Pick<TestChat, 'chat'>, by: Caller, about: object, reason = '') {
  const { conversationId, seq } = about as { conversationId: string; seq: number };
  await chat.reports.report(by, { conversationId, seq, reason });
}

async function textsIn({ chat }: Pick<TestChat, 'chat'>): Promise<string[]> {
  return (await chat.serviceReports.list(operator, page)).items.map(({ text }) => text);
}

/** What the service keeps of reports. */
async function rowsIn(store: Store): Promise<string> {
  const rows = (await store.read([partitions.service.all()])).results[0] ?? [];
  const kept = rows.filter(({ key }) => ['q', 'qn'].includes(String(decodeKey(key)[2])));
  return kept.map(({ value }) => Buffer.from(value).toString()).join('\n');
}

it('shows whoever runs the service what was reported anywhere, and nothing else', async () => {
  const { first, chat, root, ann, ben, eve, rude, threat } = await startAbuse();
  await say(chat, ben, 'eve', 'a secret');
  await report(first, ben, rude, 'insults');
  await report(first, ben, rude, 'again');
  await report(first, ann, rude);
  await report(first, ben, threat, 'scares me');
  const all = await allPages((pageToken) => chat.serviceReports.list(root, { pageSize: 1, pageToken }));
  const shown = ({ sender, reports, ...rest }: ServiceReport) => ({
    ...rest,
    sender: sender.username,
    reports: reports.map(({ reporter, reason }) => `${reporter.username} ${reason}`),
  });
  const common = { sender: 'eve', senderSilenced: false };
  expect(all.map(shown)).toEqual([
    {
      ...common,
      conversationId: threat.conversationId,
      seq: 1,
      text: 'a threat',
      createTime: threat.createTime,
      groupTitle: undefined,
      reports: ['ben scares me'],
    },
    {
      ...common,
      conversationId: rude.conversationId,
      seq: rude.seq,
      text: 'rude',
      createTime: rude.createTime,
      groupTitle: 'Cooks',
      reports: ['ben insults', 'ann '],
    },
  ]);
  await chat.changes.edit(eve, { ...threat, text: 'a joke', clientEditId: 'e' });
  await chat.administration.silence(root, { username: 'eve', silenced: true });
  expect((await chat.serviceReports.list(root, page)).items[0]).toMatchObject({
    text: 'a joke',
    senderSilenced: true,
    editTime: expect.any(Number) as number,
  });
  for (const nobody of [ann, eve].map(actorOf)) {
    expect(await reasonOf(chat.serviceReports.list(nobody, page))).toBe('ADMINISTRATORS_ONLY');
    expect(await reasonOf(chat.serviceReports.dismiss(nobody, threat))).toBe('ADMINISTRATORS_ONLY');
  }
});

it('counts what waits for a decision, without what is deleted already', async () => {
  const { first, chat, ben, eve, rude, threat } = await startAbuse();
  expect(await chat.serviceReports.count()).toBe(0);
  await report(first, ben, rude);
  await report(first, ben, threat);
  expect(await chat.serviceReports.count()).toBe(2);
  const { conversationId, seq } = rude;
  await chat.messages.delete(eve, { conversationId, seqs: [seq], forEveryone: true });
  expect(await chat.serviceReports.count()).toBe(1);
});

it('keeps a message whose reports are dismissed, and what its moderators see', async () => {
  const { first, chat, root, ann, ben, rude } = await startAbuse();
  await report(first, ben, rude);
  const group = { ...page, conversationId: rude.conversationId };
  await chat.serviceReports.dismiss(root, rude);
  await chat.serviceReports.dismiss(root, rude);
  expect(await textsIn(first)).toEqual([]);
  expect((await chat.reports.list(ann, group)).items).toHaveLength(1);
  await report(first, ben, rude);
  expect(await textsIn(first)).toEqual(['rude']);
  await chat.reports.dismiss(ann, rude);
  expect(await textsIn(first)).toEqual(['rude']);
  const log = (await chat.auditLog.list(root, { ...page, username: 'root', actsOnly: true })).items;
  const dismissed = log.filter(({ action }) => action === 'report.dismiss');
  expect(dismissed).toMatchObject([{ actor: 'root', before: `${rude.conversationId} ${rude.seq}` }]);
  expect(JSON.stringify(log)).not.toContain('rude');
});

it('leaves nothing after a message, its group or an account is deleted', async () => {
  const { first, store, chat, root, ann, ben, eve, id, rude, threat } = await startAbuse();
  const worse = await write(chat, eve, id, 'very rude');
  const worst = await write(chat, eve, id, 'the worst');
  for (const one of [rude, worse, worst, threat]) await report(first, ben, one, 'a private reason');
  const nowLeft = async (...texts: string[]) => {
    // Seen at once, and soon taken away.
    expect(await textsIn(first)).toEqual(texts);
    await eventually('only these are kept', async () => {
      return (await rowsIn(store)).split('a private reason').length - 1 === texts.length;
    });
  };
  await nowLeft('a threat', 'the worst', 'very rude', 'rude');
  await chat.messages.delete(eve, { conversationId: id, seqs: [rude.seq], forEveryone: true });
  await nowLeft('a threat', 'the worst', 'very rude');
  await chat.moderation.erase(root, { conversationId: id, seqs: [worse.seq] });
  await nowLeft('a threat', 'the worst');
  await chat.groups.delete(ann, id);
  await nowLeft('a threat');
  await chat.accounts.delete(ben, { password });
  const [{ reports } = { reports: [] }] = (await chat.serviceReports.list(root, page)).items;
  expect(reports).toMatchObject([{ reporter: { accountId: '', deleted: true }, reason: '' }]);
  await eventually('who has reported it is forgotten', async () => {
    const rows = await rowsIn(store);
    return !rows.includes('private') && !rows.includes(ben.accountId);
  });
  expect(await textsIn(first)).toEqual(['a threat']);
  await chat.accounts.delete(eve, { password });
  expect(await textsIn(first)).toEqual([]);
  await eventually('nothing is kept', async () => !(await rowsIn(store)).includes(threat.conversationId));
});

it('tells them also when the node dies on the way, and moderators with the next try', async () => {
  const { first, store, ann, ben, id } = await startAbuse();
  for (let commits = 0, outcome = ''; outcome !== 'none'; commits += 1) {
    const message = await write(first.chat, ann, id, `rude ${commits}`);
    const dying = await startChat({ store: dyingAfter(store, commits) });
    outcome = await reasonOf(report(dying, ben, message));
    const seen = async () => {
      const group = await first.chat.reports.list(ann, { ...page, conversationId: id });
      const count = (texts: string[]) => texts.filter((text) => text === message.text).length;
      return [count(await textsIn(first)), count(group.items.map((one) => one.message.text))];
    };
    expect(await seen()).toEqual([Math.min(commits, 1), outcome === 'none' ? 1 : 0]);
    await report(first, ben, message);
    expect(await seen()).toEqual([1, 1]);
  }
});

it('loses no report of two nodes at once, nor one that comes while others are taken away', async () => {
  const { nodes, first, ann, ben, eve, id } = await startAbuse(2);
  const messages = [];
  for (let i = 0; i < 20; i += 1) messages.push(await write(first.chat, eve, id, `rude ${i}`));
  const deleted = messages.slice(0, 5);
  await Promise.all(
    [
      ...messages.map(async (one, i) => report(nodes[i % 2] ?? first, i % 3 ? ann : ben, one)),
      ...deleted.map(async ({ seq }) =>
        first.chat.messages.delete(eve, { conversationId: id, seqs: [seq], forEveryone: true }),
      ),
    ].map(async (done) => reasonOf(done)),
  );
  const texts = messages.slice(5).map(({ text }) => text);
  expect((await textsIn(first)).sort()).toEqual(texts.sort());
});

it('takes only so much from one account, and tells moderators all the same', async () => {
  const { first, chat, ann, ben, eve, id, threat } = await startAbuse();
  for (let i = 0; i < 26; i += 1) await report(first, ben, await write(chat, eve, id, `rude ${i}`));
  expect(await textsIn(first)).toHaveLength(25);
  expect((await chat.reports.list(ann, { ...page, conversationId: id })).items).toHaveLength(26);
  expect(await reasonOf(report(first, ben, threat))).toBe('REPORTS_TOO_MANY');
  const direct = await say(chat, eve, 'ann', 'hello');
  await report(first, ann, direct);
  expect((await textsIn(first))[0]).toBe('hello');
});

it('refuses reports of what the caller cannot read, or has written', async () => {
  const { first, chat, ann, ben, eve, threat } = await startAbuse();
  expect(await reasonOf(report(first, ann, threat))).toBe('CONVERSATION_NOT_FOUND');
  expect(await reasonOf(report(first, eve, threat))).toBe('OWN_MESSAGE_REPORTED');
  expect(await reasonOf(report(first, ben, { ...threat, seq: 2 }))).toBe('MESSAGE_NOT_FOUND');
  await chat.blocks.block(ben, 'eve');
  const hidden = await say(chat, eve, 'ben', 'more');
  expect(await reasonOf(report(first, ben, hidden))).toBe('MESSAGE_NOT_FOUND');
  await report(first, ben, threat);
  expect(await textsIn(first)).toEqual(['a threat']);
});

it('shows nothing to somebody who loses the role while the call is on its way', async () => {
  const { first, store, ben, threat } = await startAbuse();
  await report(first, ben, threat);
  const eva = await joinAs(first, 'eva', 'administrator');
  let after: (() => Promise<unknown>) | undefined;
  const slow = storeOver(store, {
    read: async (...request) => {
      const answer = await store.read(...request);
      const act = after;
      after = undefined;
      await act?.();
      return answer;
    },
  });
  const { chat } = await startChat({ store: slow, sweep: 3_600_000 });
  // After the list was read, and before the messages.
  after = () => first.chat.administration.setRole(operator, { username: 'eva', role: 'member' });
  expect(await reasonOf(chat.serviceReports.list(actorOf(eva), page))).toBe('ADMINISTRATORS_ONLY');
  expect(after).toBeUndefined();
});
