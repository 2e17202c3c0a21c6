import { readFile } from 'node:fs/promises';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { expect, it } from 'vitest';
import { GroupJoin, NotificationLevel } from '../../src/api/holdfast/v1/conversation_pb.js';
import { TestBrowser, phone, refusedCall, type Person } from '../testkit/browser/browser.js';
import { chooseFromMenu } from '../testkit/browser/message-menu.js';
import { named, pattern, regex, t, you } from '../testkit/browser/texts.js';
import { titleCount } from '../testkit/browser/title-count.js';
import { connect, join, login, password } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ intercepts: true });
const server = shared(() => startServer());
const onPhone = { viewport: phone, isMobile: true, hasTouch: true };

const messagesIn = ({ page }: Person, group: string) =>
  page.getByRole('list', named('conversation.messagesIn', { name: group }));
/** The row of a conversation in the list. */
const row = ({ page }: Person, text: string | RegExp) =>
  page.getByRole('navigation', named('list.conversations')).getByRole('link', { name: text });

async function openDetails({ page }: Person): Promise<void> {
  await page.getByRole('link', named('app.details')).click();
  await page.getByRole('heading', named('details.details')).waitFor();
}

async function openMembers(person: Person): Promise<void> {
  await openDetails(person);
  await person.page.getByRole('link', named('details.members')).click();
}

it('carries three people through the life of a group', async () => {
  const [ann, ben, cleo] = [await browser.person(), await browser.person(onPhone), await browser.person()];
  await ann.signUp(server().webAddress, 'ann');
  await ben.signUp(server().webAddress, 'ben');

  // A few clicks make a group.
  await ann.page.getByRole('button', named('list.newOne')).click();
  await ann.page.getByRole('link', { name: t('common.newGroup') }).click();
  const suggested = () => ann.page.getByRole('textbox', named('groups.title')).getAttribute('placeholder');
  expect(await suggested()).toBe('');
  await ann.page.getByRole('textbox', named('groups.addPeople')).fill('ben');
  await ann.page.getByRole('checkbox', { name: 'ben' }).waitFor();
  await ann.page.keyboard.press('Enter');
  await ann.page.getByRole('button', { name: `${t('finding.remove')} ben`, exact: true }).waitFor();
  expect(await suggested()).toBe('ann, ben');
  await ann.page.getByRole('textbox', named('groups.title')).fill('Night shift');
  await ann.page.keyboard.press('Enter');
  await messagesIn(ann, 'Night shift')
    .getByText(pattern('events.created', { who: you, target: 'named', names: 'ben' }))
    .waitFor();

  // Whoever gets a link makes an account first, and is asked then.
  await openMembers(ann);
  await ann.page.getByRole('link', named('details.inviteLink')).click();
  await ann.page.getByRole('button', named('details.createLink')).click();
  const link = await ann.page
    .getByRole('list', named('details.linksThatWork'))
    .getByText('#/join/')
    .innerText();
  await cleo.page.goto(link);
  await cleo.page.getByRole('textbox', named('common.username')).fill('cleo');
  await cleo.page.getByRole('textbox', named('common.password')).fill(password);
  await cleo.page.getByRole('button', named('welcome.signUp')).click();
  await cleo.page.getByRole('heading', named('groups.joinQuestion', { title: 'Night shift' })).waitFor();
  await cleo.page.getByText(pattern('groups.invitesYou', { name: 'ann' })).waitFor();
  // Only somebody without conversations is asked. This card is the other note further down.
  await cleo.page.getByLabel(t('settings.yourName'), { exact: true }).waitFor({ state: 'attached' });
  await cleo.page.getByRole('button', named('groups.joinGroup')).click();
  await messagesIn(cleo, 'Night shift')
    .getByText(pattern('events.joined', { who: you }))
    .waitFor();
  await messagesIn(ann, 'Night shift')
    .getByText(pattern('events.joined', { who: 'cleo' }))
    .waitFor();

  // A mention is chosen with keys, and seen in the list and in the message.
  await ann.page.getByRole('link', named('details.back')).click();
  await ann.page.getByRole('link', named('common.close')).click();
  const field = ann.field('Night shift');
  await field.pressSequentially('Hello @b');
  await ann.page.getByRole('option', { name: 'ben' }).waitFor();
  await field.press('Enter');
  await field.pressSequentially('and cleo');
  await field.press('Enter');
  await row(ben, regex`Night shift.*${t('list.mentioned')}.*1 ${t('list.unread')}`).click();
  const mark = messagesIn(ben, 'Night shift').locator('mark');
  await expect.poll(() => mark.innerText()).toBe('@ben');
  await messagesIn(ann, 'Night shift').getByRole('link', { name: '@ben' }).waitFor();
  await ben.say('Night shift', 'Here I am');
  await messagesIn(ann, 'Night shift').getByText('Here I am').waitFor();

  // A group can be named; whoever is not in it gets to where it can be joined.
  const openGroup = { title: 'The field', handle: 'field', join: GroupJoin.OPEN };
  const client = connect(server().address);
  await client.conversations.createGroup(openGroup, await login(client, 'ann'));
  await field.pressSequentially('See #fi');
  await ann.page.getByRole('option', { name: '#field' }).waitFor();
  await field.press('Enter');
  await field.press('Enter');
  await messagesIn(ben, 'Night shift').getByRole('link', { name: '#field' }).click();
  await ben.page.getByRole('button', named('groups.joinThis', { title: 'The field' })).waitFor();
  await ben.page.goBack();

  // What is muted counts nowhere but in the list.
  await cleo.page.getByRole('heading', { level: 1 }).getByRole('link').click();
  await ann.say('Night shift', 'one');
  await expect.poll(() => cleo.page.title()).toMatch(/^\(\d\) Holdfast$/);
  await row(cleo, /Night shift/).click();
  await expect.poll(() => titleCount(cleo.page)).toBe(0);
  await openDetails(cleo);
  await cleo.page.getByText(t('details.levels.none'), { exact: true }).click();
  await cleo.page.getByText(t('muting.hours'), { exact: true }).click();
  await cleo.page.getByText(regex`^${pattern('details.until')}`).waitFor();
  await cleo.page.getByRole('heading', { level: 1 }).getByRole('link').click();
  await ann.say('Night shift', 'two');
  await row(cleo, regex`Night shift.*${t('list.muted')}.*1 ${t('list.unread')}`).waitFor();
  expect(await cleo.page.title()).toBe('Holdfast');

  // A group that is called like a person is not that person.
  await ann.talkTo('ben');
  await ann.field('ben').fill('only for you');
  await ann.page.goto(`${server().webAddress}/#/new/cleo`);
  await ann.page.getByRole('textbox', named('groups.title')).fill('ben');
  await ann.page.getByRole('button', named('common.create')).click();
  await messagesIn(ann, 'ben').waitFor();
  await expect.poll(() => ann.field('ben').inputValue()).toBe('');
  await ann.say('ben', 'to the group');
  await row(cleo, regex`${t('list.privateGroup')} ben.*1 ${t('list.unread')}`).waitFor();
  await ann.page.getByRole('searchbox', named('list.findAll')).fill('ben');
  await ann.page
    .getByRole('navigation', named('finding.peopleAndGroups'))
    .getByRole('link', { name: /^ben/ })
    .click();
  await expect.poll(() => ann.field('ben').inputValue()).toBe('only for you');

  // Whoever is removed while looking is told so, and sees no more of it.
  await row(cleo, /Night shift/).click();
  await messagesIn(cleo, 'Night shift').getByText('two').waitFor();
  await row(ann, /Night shift/).click();
  await openMembers(ann);
  // How far they have read is told seconds later, and is refused if they are out of the group by then.
  for (const person of [ben, cleo]) person.foreseen = refusedCall;
  const release = await cleo.hold('SendMessage');
  await cleo.page
    .locator('input[type=file]')
    .setInputFiles([{ name: 'plan.bin', mimeType: 'application/octet-stream', buffer: Buffer.from('plan') }]);
  await cleo.page.getByText('plan.bin').first().waitFor();
  await cleo.field('Night shift').fill('Too late');
  await cleo.field('Night shift').press('Enter');
  await ann.page.getByRole('button', named('forms.whatToDoWith', { name: 'cleo' })).click();
  await ann.page.getByRole('menuitem', named('details.remove')).click();
  await ann.page.getByRole('button', named('details.removeThem')).click();
  await cleo.page.getByText(t('conversation.notInGroup')).waitFor();
  expect(await cleo.page.getByText('Night shift').count()).toBe(0);

  // A line below the list leads to what was still on its way, and its file can be saved.
  await cleo.page.getByRole('button', named('common.backToConversations')).click();
  release();
  const unsent = cleo.page.getByRole('link', named('list.unsentElsewhere', { count: 1 }));
  await unsent.waitFor();
  // In a low window, other notes wait behind it.
  const size = cleo.page.viewportSize() ?? phone;
  const notes = cleo.page
    .getByRole('alert')
    .filter({ has: unsent })
    .locator('../*')
    .filter({ visible: true });
  expect(await notes.count()).toBeGreaterThan(1);
  await cleo.page.setViewportSize({ width: 320, height: 568 });
  expect(await notes.count()).toBe(1);
  await cleo.page.setViewportSize(size);
  await unsent.click();
  const [saved] = await Promise.all([
    cleo.page.waitForEvent('download'),
    cleo.page.getByRole('link', named('files.downloadThis', { name: 'plan.bin' })).click(),
  ]);
  expect(await readFile(await saved.path(), 'utf8')).toBe('plan');
  await cleo.page.getByRole('listitem').filter({ hasText: 'Too late' }).getByRole('button').last().click();
  await unsent.waitFor({ state: 'detached' });

  // On a phone one leaves as well.
  await openDetails(ben);
  await ben.page.getByRole('button', named('details.leaveGroup')).click();
  await ben.page.getByRole('button', named('details.leave')).click();
  await ben.page.getByRole('heading', { level: 1 }).getByRole('link').waitFor();
  await row(ben, /Night shift/).waitFor({ state: 'detached' });
  await messagesIn(ann, 'Night shift')
    .getByText(pattern('events.left', { who: 'ben' }))
    .waitFor();
});

it('finds an open group by a word of its title, and says who is banned once somebody is', async () => {
  const gil = await browser.person();
  const { page } = gil;
  await gil.signUp(server().webAddress, 'gil');
  const client = connect(server().address);
  const lou = await join(client, 'lou');
  await client.conversations.createGroup(
    { title: 'Night Öffice', handle: 'x-17', join: GroupJoin.OPEN },
    lou,
  );
  await page.getByRole('searchbox', named('list.findAll')).fill('office');
  await page
    .getByRole('navigation', named('finding.peopleAndGroups'))
    .getByRole('link', { name: /Night Öffice/ })
    .waitFor();
  const own = { title: 'Ours', usernames: ['lou'] };
  const { conversation } = await client.conversations.createGroup(own, await login(client, 'gil'));
  await page.goto(`${server().webAddress}/#/conversation/${conversation?.id}`);
  await page.getByText(t('conversation.channelBegins'), { exact: true }).waitFor();
  await gil.field('Ours').pressSequentially('See #off');
  await page.getByRole('option', { name: '#x-17' }).waitFor();

  await openMembers(gil);
  await page.getByRole('button', named('forms.whatToDoWith', { name: 'lou' })).click();
  const banned = page.getByRole('button', named('details.showBanned'));
  expect(await banned.count()).toBe(0);
  await page.getByRole('menuitem', named('details.remove')).click();
  await page.getByRole('checkbox').check();
  await page.getByRole('button', named('details.removeAndBan')).click();
  await banned.click();
  await page.getByRole('button', named('forms.whatToDoWith', { name: 'lou' })).waitFor();
});

it('keeps a group that is half made until one returns to it', async () => {
  await join(connect(server().address), 'gus');
  const maker = await browser.person(onPhone);
  const { page } = maker;
  await maker.signUp(server().webAddress, 'maker');
  await page.goto(`${server().webAddress}/#/new`);
  await page.getByRole('textbox', named('groups.addPeople')).fill('gus');
  const making = page.getByRole('region', named('common.newGroup'));
  await making.getByText('gus', { exact: true }).tap();
  await page.getByRole('textbox', named('groups.title')).fill('Half made');
  await page.getByRole('link', named('common.backToConversations')).tap();
  await page.getByRole('button', named('list.newOne')).waitFor();
  // A phone forgets pages that nobody looks at.
  await page.reload();
  await page.getByRole('button', named('list.newOne')).tap();
  await page.getByRole('link', { name: t('common.newGroup') }).tap();
  await page.getByRole('button', { name: `${t('finding.remove')} gus`, exact: true }).waitFor();
  expect(await page.getByRole('textbox', named('groups.title')).inputValue()).toBe('Half made');
  await page.getByRole('button', named('common.create')).tap();
  await messagesIn(maker, 'Half made')
    .getByText(pattern('events.created', { who: you, target: 'named', names: 'gus' }))
    .waitFor();
  await page.goto(`${server().webAddress}/#/new`);
  await expect.poll(() => page.getByRole('textbox', named('groups.title')).inputValue()).toBe('');
  expect(await page.getByRole('button', { name: `${t('finding.remove')} gus`, exact: true }).count()).toBe(0);
});

it('keeps the list in its place while a finger chooses people', async () => {
  const names = ['aaron.with.a.long.name', 'aaron.with.another.one', 'aaron'];
  for (const name of names) await join(connect(server().address), name);
  const chooser = await browser.person(onPhone);
  const { page } = chooser;
  await chooser.signUp(server().webAddress, 'chooser');
  await page.goto(`${server().webAddress}/#/new`);
  const choices = page.getByRole('list', named('finding.toChoose'));
  const last = choices.getByText('aaron', { exact: true });
  await last.waitFor();
  const { y } = (await last.boundingBox()) ?? {};
  for (const name of names) {
    await choices.getByText(name, { exact: true }).tap();
    await page.getByRole('button', { name: `${t('finding.remove')} ${name}`, exact: true }).waitFor();
    expect((await last.boundingBox())?.y).toBe(y);
  }
  // The newest one is in sight.
  const { x = 0, width = 0 } =
    (await page.getByRole('button', { name: `${t('finding.remove')} aaron`, exact: true }).boundingBox()) ??
    {};
  expect(x + width).toBeLessThan(phone.width);
});

it('leads from mention to mention, and asks before it calls many', async () => {
  const client = connect(server().address);
  const names = Array.from({ length: 11 }, (_, i) => `caller${i}`);
  const callers = [];
  for (const name of names) callers.push(await join(client, name));
  const [first] = callers;
  const reader = await browser.person();
  await reader.signUp(server().webAddress, 'reader');
  const { conversation } = await client.conversations.createGroup(
    { title: 'Many', usernames: ['reader', ...names.slice(1)] },
    first,
  );
  const value = conversation?.id ?? '';
  const said = Array.from({ length: 90 }, (_, i) => ([20, 60].includes(i) ? `@reader at ${i}` : `line ${i}`));
  for (const text of said) {
    const clientMessageId = text.replaceAll(/\W/g, '-');
    const target = { case: 'conversationId' as const, value };
    await client.messages.sendMessage({ target, text, clientMessageId }, first);
  }
  const { page } = reader;
  await row(reader, regex`Many.*90 ${t('list.unread')}`).click();
  await page.getByRole('button', named('messages.mentions', { count: 2 })).click();
  const mention = (at: number) => messagesIn(reader, 'Many').getByText(`@reader at ${at}`);
  const inSight = async (at: number) => ((await mention(at).boundingBox())?.y ?? 0) > 60;
  await expect.poll(() => inSight(20)).toBe(true);
  await page.getByRole('button', named('messages.mentionsYou')).click();
  await expect.poll(() => inSight(60)).toBe(true);

  const field = reader.field('Many');
  await field.fill('@all lunch?');
  await field.press('Enter');
  await page.getByRole('dialog', named('messages.callAllQuestion', { count: 11 })).waitFor();
  await page.getByRole('button', named('messages.goOnWriting')).click();
  await expect.poll(() => field.inputValue()).toBe('@all lunch?');
  await field.press('Enter');
  await page.getByRole('button', named('messages.callAll', { count: 11 })).click();
  // Whoever calls the others is not called.
  await messagesIn(reader, 'Many')
    .locator('span', { hasText: /^@all$/ })
    .waitFor();

  // Somebody who is not there can be added at once.
  await join(client, 'outsider');
  await reader.say('Many', 'What does @outsider think, or @nobody?');
  await page.getByRole('button', named('messages.addThis', { name: 'outsider' })).click();
  await messagesIn(reader, 'Many')
    .getByText(pattern('events.added', { who: you, names: 'outsider' }))
    .waitFor();
  const target = { case: 'conversationId' as const, value };
  const seen = await client.conversations.getConversation({ target }, await login(client, 'outsider'));
  expect(seen.conversation?.memberCount).toBe(13);

  // Letters look for people to add, also while one of them has the focus, and are no message.
  await openMembers(reader);
  await page.getByRole('link', named('details.addPeople')).click();
  await join(client, 'passerby');
  await page.getByRole('textbox', named('details.whoIsAdded')).fill('passer');
  await page.getByText('passerby', { exact: true }).click();
  await page.keyboard.type('outs');
  await expect.poll(() => page.getByRole('textbox', named('details.whoIsAdded')).inputValue()).toBe('outs');
  expect(await field.inputValue()).toBe('');
});

it('asks before messages of others are deleted for everyone, and not before one’s own', async () => {
  const client = connect(server().address);
  const writer = await join(client, 'writer');
  const keeper = await browser.person();
  const { page } = keeper;
  await keeper.signUp(server().webAddress, 'keeper');
  const { conversation } = await client.conversations.createGroup(
    { title: 'Kept', usernames: ['writer'] },
    await login(client, 'keeper'),
  );
  const target = { case: 'conversationId' as const, value: conversation?.id ?? '' };
  for (const text of ['first', 'second'])
    await client.messages.sendMessage({ target, text, clientMessageId: text }, writer);
  await row(keeper, /Kept/).click();
  await keeper.say('Kept', 'mine');
  const messages = messagesIn(keeper, 'Kept');
  const choose = async (text: string, item: string) =>
    chooseFromMenu(messages.locator('[data-row=message]').filter({ hasText: text }), item);
  const gone = messages.getByText(t('conversation.deleted'), { exact: true });
  await messages.getByText(t('conversation.sent'), { exact: true }).waitFor();
  await choose('mine', t('common.deleteForEveryone'));
  await page.getByRole('button', named('messages.deleteNow')).click();
  await expect.poll(() => gone.count()).toBe(1);

  const question = page.getByRole(
    'dialog',
    named('messages.deleteQuestion', { names: 'writer', isYou: false }),
  );
  await choose('first', t('messages.askToDelete'));
  await question.getByRole('button', named('common.cancel')).click();
  await question.waitFor({ state: 'detached' });
  await choose('first', t('messages.askToDelete'));
  await question.getByRole('button', named('common.deleteForEveryone')).click();
  await expect.poll(() => gone.count()).toBe(2);

  await choose('second', t('messages.select'));
  await page.getByRole('button', named('common.deleteForEveryone')).click();
  await question.getByRole('button', named('common.cancel')).click();
  await page.getByText(t('messages.countSelected', { count: 1 })).waitFor();
  await page.getByRole('button', named('common.deleteForEveryone')).click();
  await question.getByRole('button', named('common.deleteForEveryone')).click();
  await messages.getByText(t('common.deletedMessages', { count: 3 })).waitFor();
  await messages.getByRole('button', named('messages.show')).click();
  await expect.poll(() => gone.count()).toBe(3);
});

it('shows a large group as muted for as long as that was chosen', async () => {
  const client = connect(server().address);
  const usernames = Array.from({ length: 20 }, (_, i) => `crowd${i}`);
  for (const username of usernames) await client.accounts.createAccount({ username, password });
  const sleeper = await browser.person();
  const { page } = sleeper;
  await page.clock.install();
  await sleeper.signUp(server().webAddress, 'sleeper');
  const caller = await login(client, 'sleeper');
  const { conversation } = await client.conversations.createGroup({ title: 'Crowd', usernames }, caller);
  const conversationId = conversation?.id ?? '';
  const until = timestampFromMs(Date.now() + 60_000);
  await client.conversations.setNotifications(
    { conversationId, level: NotificationLevel.NONE, until },
    caller,
  );
  await row(sleeper, regex`Crowd.*${t('list.muted')}`).waitFor();
  await page.clock.fastForward(60_000);
  await row(sleeper, pattern('list.muted')).waitFor({ state: 'detached' });
  await row(sleeper, /Crowd/).waitFor();
});

it('leads to mentions that are there now, whatever was read, deleted or blocked', async () => {
  const client = connect(server().address);
  const ivy = await join(client, 'ivy');
  const hal = await browser.person({ layout: 'bubbles' });
  await hal.signUp(server().webAddress, 'hal');
  const jay = await join(client, 'jay');
  const group = { title: 'Choir', usernames: ['hal', 'jay'] };
  const conversationId = (await client.conversations.createGroup(group, ivy)).conversation?.id ?? '';
  const target = { case: 'conversationId' as const, value: conversationId };
  /** Sends the text and 40 lines after it. */
  const say = async (text: string) => {
    let seq = 0n;
    for (const line of [text, ...Array.from({ length: 40 }, (_, i) => `line ${i} after ${text.slice(1)}`)]) {
      const clientMessageId = line.replaceAll(/\W/g, '-');
      const { message } = await client.messages.sendMessage({ target, text: line, clientMessageId }, ivy);
      seq = message?.seq ?? 0n;
    }
    return seq;
  };
  await say('Hello');
  const seq = await say('@hal one');
  await row(hal, /line 39 after hal one/).waitFor();
  // What a blocked person writes does not count.
  await client.people.block({ username: 'jay' }, await login(client, 'hal'));
  await client.messages.sendMessage({ target, text: '@hal spam', clientMessageId: 'spam' }, jay);
  const { page } = hal;
  await row(hal, /Choir/).click();
  const button = page.getByRole('button', named('messages.mentionsYou'));
  await button.waitFor();
  hal.nodesFail = true;
  await hal.context.setOffline(true);
  await client.conversations.markRead({ conversationId, seq }, await login(client, 'hal'));
  await say('@hal two');
  await hal.context.setOffline(false);
  await row(hal, /line 39 after hal two/).waitFor();
  await button.click();
  await messagesIn(hal, 'Choir').getByText('@hal two').waitFor();

  // Nothing leads to a mention that was deleted.
  const last = await say('@hal three');
  await button.waitFor();
  await client.messages.deleteMessages({ conversationId, seqs: [last - 40n], forEveryone: true }, ivy);
  await button.waitFor({ state: 'hidden' });
});

it('does not look for mentions again after each message if there are more than servers count', async () => {
  const client = connect(server().address);
  const moe = await join(client, 'moe');
  const kay = await browser.person({ layout: 'bubbles' });
  await kay.signUp(server().webAddress, 'kay');
  const group = { title: 'Alarms', usernames: ['kay'] };
  const value = (await client.conversations.createGroup(group, moe)).conversation?.id ?? '';
  const say = async (text: string) => {
    const clientMessageId = text.replaceAll(/\W/g, '-');
    const target = { case: 'conversationId' as const, value };
    await client.messages.sendMessage({ target, text, clientMessageId }, moe);
  };
  for (let i = 0; i < 102; i += 1) await say(`@kay alarm ${i}`);
  const { page } = kay;
  // Until servers have heard of reading, their number of mentions does not fit.
  const isRead = kay.calls.response('MarkRead');
  await row(kay, /Alarms.*alarm 101/).click();
  await page.getByRole('button', { name: pattern('messages.mentions', { count: /\d+/ }) }).waitFor();
  await isRead;
  const loads = kay.calls.record('ListMessages');
  for (const text of ['one', 'two', 'three']) {
    await say(text);
    await row(kay, new RegExp(text)).waitFor();
  }
  expect(loads()).toEqual([]);
});
