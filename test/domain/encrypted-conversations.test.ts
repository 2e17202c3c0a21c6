// What the server's features do in an encrypted conversation, whatever the client.
import { describe, expect, it, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { PushPost } from '../../src/adapters/push/push-post.js';
import { WebPush } from '../../src/adapters/push/web-push.js';
import type { Email } from '../../src/features/messaging/notifications/email/mail-service.js';
import { signInTables } from '../../src/features/identity/single-sign-on/tables.js';
import { encryptedPlaceholder } from '../../src/model/content/encryption.js';
import { defaultPolicy } from '../../src/model/content/urgent.js';
import { quietEffect } from '../../src/model/quiet/quiet-hours.js';
import { actorOf, operator, reasonOf } from '../testkit/domain/admin.js';
import { createEncrypted, joinEncrypted, sendEncrypted } from '../testkit/domain/encryption.js';
import { FakeProviders } from '../testkit/domain/fake-providers.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { directIndex } from '../testkit/domain/search-index.js';
import { Subscriber, password, silentLogger, startChat } from '../testkit/domain/test-chat.js';
import { any, hour } from '../testkit/domain/urgent-group.js';
import { PushService } from '../testkit/external/push-service.js';
import { storedData } from '../testkit/store/stored-data.js';

const firstPage = { pageSize: 0, pageToken: '' };
const said = { text: 'Encrypted message', summary: { type: 'encrypted' } };

/** Ann owns #breach, and Ben is a member. Cat has set up encryption too. */
async function startBreach(options: Parameters<typeof startChat>[0] = {}) {
  const world = await startChat(options);
  const ann = await joinEncrypted(world, 'ann');
  const ben = await joinEncrypted(world, 'ben');
  const cat = await joinEncrypted(world, 'cat');
  const id = await createEncrypted(world.chat, ann, ['ben'], { handle: 'breach' });
  return { ...world, ann, ben, cat, id };
}

/** Ben has a phone, and a German email address. */
async function startNotifying() {
  const [service, providers, allowed] = [await PushService.start(), new FakeProviders(), ['127.0.0.1']];
  const poster = new PushPost({ contact: 'mailto:admin@example.org', allowed, patience: hour });
  const emails: Email[] = [];
  const send = async (email: Email) =>
    Promise.resolve({ result: 'accepted' as const, answer: `${emails.push(email)}` });
  const world = await startBreach({
    push: new WebPush({ poster, allowed, elapsed: () => performance.now(), logger: silentLogger }),
    mail: { service: { send, close: () => undefined }, pages: () => [], patience: hour, interval: 5 },
    paging: providers,
  });
  const { chat, ben } = world;
  const phone = service.device();
  await chat.push.subscribe(ben, phone.subscription);
  await chat.mail.set(ben, { address: 'ben@example.org', withText: true, language: 'de' });
  await chat.mail.confirm(ben, /\d{6,}/.exec(emails.pop()?.text ?? '')?.[0] ?? '');
  const pushed = async (count: number) => {
    await eventually(`${count} pushes have arrived`, () => phone.pushed.length >= count);
    return phone.pushed.map(({ payload }) => payload);
  };
  return { ...world, phone, emails, providers, pushed };
}

it('features that need the text or add members are refused before anything is stored', async () => {
  const { chat, store, clock, ann, ben, id } = await startBreach({
    links: { read: async () => Promise.resolve(undefined) },
    search: { index: directIndex() },
  });
  const { seq } = await sendEncrypted(chat, ben, id);
  const direct = await createEncrypted(chat, ann, ['ben'], { direct: true });
  await chat.administration.setRole(operator, { username: 'ann', role: 'owner' });
  await chat.teams.create(operator, { name: 'sre', usernames: ['cat'] });
  const [admin, place, groups] = [actorOf(ann), { conversationId: id }, ['#breach']];
  const bot = { ...place, name: 'alerts' };
  const imported = { source: 'slack', key: 'C1', pair: [], mergeInto: 'breach' };
  const creator = { accountId: ann.accountId, username: 'ann' };
  const requests: Record<string, () => Promise<unknown>> = {
    draft: async () => chat.drafts.save(ann, { ...place, text: 'secret', knownVersion: 0 }),
    scheduled: async () =>
      chat.scheduled.schedule(ann, { id: 'a', target: place, text: 'secret', sendTime: clock.now + hour }),
    linkPreview: async () => chat.linkPreviews.get(ann, id, 'https://secret.example'),
    reason: async () => chat.reports.report(ann, { ...place, seq, reason: 'secret' }),
    urgentPreview: async () => chat.messages.previewUrgent(ann, id, '@ben secret'),
    search: async () => chat.search.find(ann, { ...place, ...firstPage, query: 'secret' }),
    searchByName: async () => chat.search.find(ann, { ...firstPage, query: 'in:#breach secret' }),
    bot: async () => chat.bots.create(ann, bot),
    sharedBot: async () => chat.bots.add(ann, bot),
    webhook: async () => chat.bots.createToken(ann, { ...bot, scope: 'write', label: '' }),
    hook: async () =>
      chat.bots.createHook(ann, {
        ...bot,
        url: 'https://a.example',
        events: ['messages'],
        command: '',
        withBots: false,
      }),
    button: async () => chat.presses.press(ann, { ...place, seq, buttonId: 'a', clientPressId: 'a' }),
    heartbeat: async () => chat.heartbeats.create(ann, { ...bot, periodSeconds: 60, graceSeconds: 0 }),
    maintenance: async () =>
      chat.alertWindows.start(ann, { ...place, id: 'a', source: { kind: 'bot', id: 'a' } }),
    signal: async () => chat.calls.signal(ann, { ...place, toAccountId: '', content: '{}' }),
    ring: async () => chat.rings.set(ann, { ...place, username: 'ben', state: 'ringing' }),
    callRecord: async () => chat.callRecords.add(ann, { ...place, seq, ended: false }),
    defaultChannel: async () => chat.setup.update(admin, { defaultGroups: groups }),
    invitation: async () => chat.invitations.create(admin, { groups }),
    channelLink: async () => chat.groups.createInvitation(ann, place),
    team: async () => chat.teams.addToGroup(ann, { ...place, name: 'sre', allHistory: false }),
    preview: async () => chat.groupAdministration.setPreview(admin, place, true),
    import: async () =>
      chat.imports.as(operator).group({
        place: imported,
        title: 'a',
        topic: '',
        handle: '',
        createTime: 0,
        creator,
        archived: false,
      }),
    directPolicy: async () =>
      chat.escalationPolicies.set(ann, direct, { ...defaultPolicy, senders: 'nobody' }),
  };
  const before = await storedData(store);
  const reasons: Record<string, string> = {};
  for (const [name, request] of Object.entries(requests)) reasons[name] = await reasonOf(request());
  expect(Object.entries(reasons).filter(([, reason]) => reason !== 'ENCRYPTION_EXCLUDES')).toEqual([]);
  expect(await storedData(store)).toEqual(before);
  expect(await chat.messages.previewUrgent(ann, id, '@ben')).toMatchObject({ count: 1 });
});

it('an admin can give an orphaned channel only to a member', async () => {
  const { chat, id } = await startBreach();
  for (const username of ['ben', 'ann']) await chat.administration.disable(operator, { username });
  const assigning = chat.groupAdministration.assignOwner(operator, { conversationId: id }, 'cat');
  expect(await reasonOf(assigning)).toBe('ENCRYPTION_EXCLUDES');
});

it("a provider's groups add nobody, and the log says why", async () => {
  const warn = vi.fn();
  const { chat, store, cat } = await startBreach({ context: { logger: { ...silentLogger, warn } } });
  const person = { accountId: cat.accountId, source: 'ldap', sourceName: 'LDAP', groups: ['sre'] };
  await chat.outsideGroups.refresh(person, { sre: { group: '#breach' } });
  expect(warn.mock.calls).toEqual([[{ handle: '#breach' }, expect.stringContaining('encrypted channel')]]);
  expect(await store.count(signInTables.given.range())).toBe(0);
});

it('an unnamed channel is never an encrypted one of the same people', async () => {
  const { chat, ann } = await startBreach();
  const direct = await createEncrypted(chat, ann, ['ben'], { direct: true });
  const plain = await chat.groups.create(ann, groupOf({ title: '', unnamed: true, usernames: ['ben'] }));
  expect(plain.id).not.toBe(direct);
});

it('a report without a reason shows admins only a placeholder', async () => {
  const { chat, ann, ben, id } = await startBreach();
  const { seq } = await sendEncrypted(chat, ben, id);
  await chat.reports.report(ann, { conversationId: id, seq, reason: '' });
  const { items } = await chat.serviceReports.list(operator, firstPage);
  expect(items).toMatchObject([{ seq, text: encryptedPlaceholder }]);
});

it('neither the ciphertext nor the placeholder is indexed, found, or taken for a keyword', async () => {
  const index = directIndex();
  const { chat, ann, ben, id } = await startBreach({ search: { index } });
  await chat.keywords.update(ben, { add: ['scrambled', 'encrypted'] });
  const stream = new Subscriber(chat, ben, { kinds: ['group'], personal: true });
  await stream.next();
  const { seq } = await sendEncrypted(chat, ann, id);
  const plain = await chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
  await write(chat, ann, plain.id, 'scrambled eggs');
  await stream.message('scrambled eggs');
  const hits = stream.events.flatMap(({ body }) =>
    body.type === 'message' && body.keywordHit ? body.message.text : [],
  );
  expect(hits).toEqual(['scrambled eggs']);
  const activity = await chat.activity.list(ben, firstPage);
  expect(activity).toMatchObject({ items: [{ message: { text: 'scrambled eggs' } }], incomplete: false });

  const found = await chat.search.find(ben, { ...firstPage, query: 'from:ann' });
  expect(found).toMatchObject({ hits: [{ message: { text: 'scrambled eggs' } }], missingBefore: 0 });
  const conversations = [{ id, last: seq, lastTime: 0, changes: 0, readable: [1] }];
  const query = { terms: ['scrambled'], has: [], conversations, limit: 10, revision: 0 };
  expect(await chat.search.ask(query)).toMatchObject({ places: [], behind: [] });
});

it.each([false, true])(
  "a deleted account's name leaves a direct conversation's title (left before: %s)",
  async (hasLeft) => {
    const { chat, ann, cat } = await startBreach();
    const id = await createEncrypted(chat, ann, ['cat'], { direct: true });
    if (hasLeft) await chat.groups.leave(cat, id);
    await chat.accounts.delete(cat, { password });
    expect((await chat.conversations.find(ann, id))?.title).toBe('ann');
  },
);

describe('notifications', () => {
  it('have no text, and only mentions and people come through quiet hours', async () => {
    const { chat, clock, ann, ben, id, pushed } = await startNotifying();
    const first = await sendEncrypted(chat, ann, id);
    expect(await pushed(1)).toMatchObject([{ id, seq: first.seq, group: 'Breach', sender: 'ann', ...said }]);
    await chat.quiet.update(ben, {
      until: clock.now + hour,
      addWords: ['encrypted', 'scrambled'],
      mentions: true,
    });
    const mention = await sendEncrypted(chat, ann, id, { mentions: ['ben'] });
    const other = await sendEncrypted(chat, ann, id);
    expect((await pushed(2)).map(({ seq }) => seq)).toEqual([first.seq, mention.seq]);
    const rules = await chat.quiet.get(ben);
    expect(quietEffect(rules, other, { username: 'ben', now: clock.now })).toBe('silent');
  });

  it('page people for an urgent message, step by step and in their language', async () => {
    const { chat, clock, ann, ben, id, emails, providers, pushed } = await startNotifying();
    const method = await chat.contactMethods.add(ben, {
      kind: 'sms',
      address: '+15550100123',
      language: 'de',
    });
    await chat.contactMethods.verify(ben, method, providers.lastCode);
    await chat.pagingAdmin.update(operator, { withText: true });
    const steps = [{ afterSeconds: 60, people: [], teams: [], email: true }];
    await chat.escalationPolicies.set(ann, id, { ...defaultPolicy, steps });
    const { seq } = await sendEncrypted(chat, ann, id, { content: any, mentions: ['ben'] });
    expect(await pushed(1)).toMatchObject([
      { urgent: { conversationId: id, seq }, group: 'Breach', ...said },
    ]);
    await eventually('the SMS is sent', () => providers.pages.length > 0);
    clock.now += 60_000;
    await eventually('the email is sent', () => emails.length > 0);
    for (const page of [providers.pages[0], emails[0]])
      expect(page?.text).toContain('Verschlüsselte Nachricht');
  });

  it('of a direct conversation look like those of any other, also in threads and emails', async () => {
    const { chat, clock, ann, phone, emails, pushed } = await startNotifying();
    const id = await createEncrypted(chat, ann, ['ben'], { direct: true });
    const root = await sendEncrypted(chat, ann, id);
    await pushed(1);
    const reply = await sendEncrypted(chat, ann, id, { threadSeq: root.seq });
    const common = { id, sender: 'ann', unread: expect.any(Number) as unknown, ...said };
    expect(await pushed(2)).toEqual([
      { ...common, seq: root.seq },
      { ...common, seq: reply.seq, directThread: root.seq },
    ]);
    expect(phone.additions.filter(({ payload }) => payload.id === id)).toEqual([]);
    await eventually('Ben gets a digest', async () => {
      clock.now += hour;
      await sendEncrypted(chat, ann, id);
      return emails.length > 0;
    });
    expect(emails[0]?.text).toMatch(/\nann: .*\n {4}Verschlüsselte Nachricht$/);
    await sendEncrypted(chat, ann, id, { content: any });
    await eventually('Ben is paged', () => phone.pushed.some(({ payload }) => payload.urgent));
    const page = phone.pushed.find(({ payload }) => payload.urgent)?.payload;
    expect(page).toMatchObject({ sender: 'ann', ...said });
    expect([page?.group, page?.with]).toEqual([undefined, undefined]);
  });

  it('of a direct conversation stop with a block, and an unanswered page tells only its sender', async () => {
    const { chat, ann, ben, cat, id: channel, pushed } = await startNotifying();
    await chat.administration.setRole(operator, { username: 'ben', role: 'owner' });
    const toCat = await createEncrypted(chat, ann, ['cat'], { direct: true });
    const unanswered = await sendEncrypted(chat, ann, toCat, { content: any });
    await eventually('Ann is told', async () => (await chat.notices.list(ann)).length > 0);
    expect([await chat.notices.list(ben), await chat.notices.list(cat)]).toEqual([[], []]);
    expect(JSON.stringify(await chat.urgent.timeline(ann, unanswered, firstPage))).not.toContain(
      'ownersPaged',
    );

    const toBen = await createEncrypted(chat, cat, ['ben'], { direct: true });
    await chat.blocks.block(ben, 'cat');
    await sendEncrypted(chat, cat, toBen);
    const urgent = await sendEncrypted(chat, cat, toBen, { content: any });
    expect(await chat.escalations.audience(urgent)).toMatchObject({
      recipients: [],
      waiting: [{ username: 'ben' }],
    });
    await sendEncrypted(chat, ann, channel);
    expect((await pushed(1)).map(({ id }) => id)).toEqual([channel]);
  });
});
