import { Code } from '@connectrpc/connect';
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { UrgentMode } from '../../src/api/holdfast/v1/content_pb.js';
import { UrgentSenders } from '../../src/api/holdfast/v1/urgent_pb.js';
import { TestBrowser, type Person } from '../testkit/browser/browser.js';
import { pickPeople } from '../testkit/browser/pick-people.js';
import { named, pattern, regex, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ whole: true, intercepts: true });
const server = shared(async () => startServer());

const content = { type: { case: 'urgent' as const, value: { mode: UrgentMode.ANY } } };

const bannerIn = (page: Page) => page.getByRole('region', named('urgent.title'));
const button = ({ page }: Person, name: string) => page.getByRole('button', { name, exact: true });
const status = ({ page }: Person) =>
  page.locator('[data-row]').getByRole('group', named('urgent.label')).last();

async function viewMessage(page: Page): Promise<void> {
  await bannerIn(page)
    .getByRole('button', { name: t('app.details') })
    .click();
  await page.getByRole('dialog').getByRole('link', named('notices.view')).click();
}

async function signedUp(name: string): Promise<Person> {
  const person = await browser.person();
  await person.signUp(server().webAddress, name);
  return person;
}

async function sendUrgent(person: Person, to: string, text: string): Promise<void> {
  await person.field(to).fill(text);
  await button(person, t('urgent.label')).click();
  await person.field(to).press('Enter');
}

it('shows a banner, also after a reload, until the message is acknowledged or stopped', async () => {
  const [ann, ben] = [await signedUp('ann'), await signedUp('ben')];
  const banner = bannerIn(ben.page);
  await ann.talkTo('ben');
  await sendUrgent(ann, 'ben', 'The database is down');
  await banner.getByText('The database is down').waitFor();
  await ben.page.reload();
  await ben.page.evaluate(`location.hash = '#/unread'`);
  const unread = ben.page
    .getByRole('group', named('urgent.label'))
    .filter({ hasText: 'The database is down' });
  await unread.getByRole('button', named('urgent.acknowledge')).waitFor();
  await viewMessage(ben.page);
  await status(ben).getByText('The database is down').waitFor();
  await status(ben).getByRole('button', named('urgent.acknowledge')).waitFor();
  expect(await violations(ben)).toEqual([]);
  await status(ann).getByRole('button', named('urgent.timeline')).click();
  const timeline = ann.page.getByRole('dialog', named('urgent.timeline'));
  await timeline.getByText(t('urgent.noAnswer')).waitFor();
  await banner.getByRole('button', named('urgent.acknowledge')).click();
  await banner.waitFor({ state: 'detached' });
  await timeline.getByText(t('urgent.endedBy.acknowledged', { name: 'ben' })).waitFor();
  expect(await violations(ann)).toEqual([]);
  await ann.page.keyboard.press('Escape');
  await status(ann)
    .getByText(t('urgent.endedBy.acknowledged', { name: 'ben' }))
    .waitFor();

  ann.foreseen = /\(INTERNAL\) .*\/GetUrgent/;
  await ann.intercept('GetUrgent', {
    outcome: { code: Code.Internal, reason: 'INTERNAL', message: 'Broken.' },
  });
  await sendUrgent(ann, 'ben', 'Down again');
  await banner.waitFor();
  await status(ann)
    .getByText(`${t('urgent.detailsFailed')} Broken.`)
    .waitFor();
  await button(ann, t('urgent.stop')).click();
  await banner.waitFor({ state: 'detached' });
});

it('keeps the urgency of a draft as long as its text', async () => {
  const joe = await signedUp('joe');
  await join(connect(server().address), 'kim');
  await joe.talkTo('kim');
  await joe.field('kim').fill('The pump stands');
  await button(joe, t('urgent.label')).click();
  await joe.page.reload();
  expect(await button(joe, t('urgent.label')).getAttribute('aria-pressed')).toBe('true');
  await joe.field('kim').press('Enter');
  await button(joe, t('urgent.stop')).waitFor();

  await joe.field('kim').fill('Never mind');
  expect(await button(joe, t('urgent.label')).getAttribute('aria-pressed')).toBe('false');
  await button(joe, t('urgent.label')).click();
  await joe.field('kim').fill('');
  await joe.page.reload();
  await joe.field('kim').fill('Lunch?');
  expect(await button(joe, t('urgent.label')).getAttribute('aria-pressed')).toBe('false');
});

it('does not offer to repeat a message that was stored without its urgency', async () => {
  // With bubbles, the sidebar shows the last message too.
  const lea = await browser.person({ layout: 'bubbles' });
  await lea.signUp(server().webAddress, 'lea');
  await join(connect(server().address), 'max');
  await lea.talkTo('max');
  await Promise.all([lea.calls.response('SendMessage'), lea.say('max', 'Hello')]);
  await lea.page.getByRole('navigation').getByText('Hello').waitFor();
  await lea.intercept('SendMessage', { outcome: { code: Code.FailedPrecondition, reason: 'URGENCY_LOST' } });
  await sendUrgent(lea, 'max', 'The pump stands');
  const row = lea.page.locator('[data-pending=refused]');
  await row.getByRole('group', named('urgent.label')).getByRole('alert').waitFor();
  expect(await lea.page.locator('body').innerText()).not.toMatch(
    regex`${t('conversation.notSent')}|${t('messages.unsent')}|${t('list.notSent')}|${t('list.notSentMark')}|${t('urgent.notYet')}|${pattern('list.unsentElsewhere')}`,
  );
  expect(await row.getByRole('button').allInnerTexts()).toEqual([t('common.close')]);
  await row.getByRole('button').click();
  await row.waitFor({ state: 'detached' });
});

it("addresses a group's first step, and tells the sender who cannot be reached", async () => {
  const cat = await signedUp('cat');
  const { page } = cat;
  const client = connect(server().address);
  await join(client, 'dan');
  await join(client, 'eli');
  const { conversation } = await client.conversations.createGroup(
    { title: 'Crew', usernames: ['dan', 'eli'] },
    await login(client, 'cat'),
  );
  await page.evaluate(`location.hash = '#/conversation/${conversation?.id ?? ''}/details'`);
  await button(cat, t('urgent.escalation')).click();
  for (const name of [t('urgent.step', { count: 1 }), t('urgent.step', { count: 2 })]) {
    await button(cat, t('urgent.addStep')).click();
    const step = page.getByRole('group', { name, exact: true });
    await pickPeople(step.getByRole('textbox', named('urgent.recipients')), 'dan');
  }
  expect(await violations(cat)).toEqual([]);
  await button(cat, t('common.save')).click();
  await page.getByRole('dialog', named('urgent.escalation')).waitFor({ state: 'detached' });
  await cat.field('Crew').fill('@all Help');
  await button(cat, t('urgent.label')).click();
  await page.getByText(t('urgent.addressed', { names: 'dan, eli' })).waitFor();
  await cat.field('Crew').fill('Logs lost their @timestamp field');
  await page.getByText(regex`${t('urgent.addressed', { names: 'dan' })}$`).waitFor();
  expect(await violations(cat)).toEqual([]);
  await cat.field('Crew').press('Enter');
  await status(cat)
    .getByText(t('urgent.unreached', { names: 'dan' }))
    .waitFor();
  await status(cat).getByText(t('urgent.state.nobody')).waitFor();
  expect(await violations(cat)).toEqual([]);
  await button(cat, t('urgent.timeline')).click();
  const chapters = page.getByRole('dialog', named('urgent.timeline')).getByRole('listitem');
  await chapters
    .getByText(`${t('urgent.story.method.push')} · ${t('urgent.reach.noDevice')}`)
    .first()
    .waitFor();
  await chapters
    .filter({ hasText: t('urgent.step', { count: 2 }) })
    .getByText(t('urgent.story.reachedNobody'))
    .waitFor();
});

it('rings in one tab when a later step adds the user, also in a thread, and falls silent without a server', async () => {
  const gus = await signedUp('gus');
  const client = connect(server().address);
  const hal = await join(client, 'hal');
  await join(client, 'ida');
  const { conversation } = await client.conversations.createGroup(
    { title: 'Ops', usernames: ['gus', 'ida'] },
    hal,
  );
  const conversationId = conversation?.id ?? '';
  const steps = [
    { afterSeconds: 1, people: ['gus'] },
    { afterSeconds: 3_600, people: ['ida'] },
  ];
  await client.urgent.setEscalationPolicy(
    { conversationId, policy: { senders: UrgentSenders.MEMBERS, repeatSeconds: 120, steps } },
    hal,
  );
  const second = await gus.context.newPage();
  await Promise.all([gus.calls.response('ListPendingUrgent'), second.goto(server().webAddress)]);
  const tabs = [second, gus.page];
  for (const tab of tabs) await tab.getByRole('searchbox', named('list.findAll')).click();
  const target = { case: 'conversationId' as const, value: conversationId };
  const { message: root } = await client.messages.sendMessage(
    { target, text: 'Tonight', clientMessageId: 'a' },
    hal,
  );
  const text = '@ida The primary database in Frankfurt has refused all writes since 03:12, and payments fail';
  await client.messages.sendMessage(
    { target, text, clientMessageId: 'b', threadSeq: root?.seq ?? 0n, content },
    hal,
  );
  for (const tab of tabs) await bannerIn(tab).getByText('payments fail').waitFor();
  const alarms = async () =>
    gus.page.evaluate<number[]>(
      `navigator.locks.query().then(({ held, pending }) => [held, pending].map((all) => all.filter(({ name }) => name === 'holdfast-urgent').length))`,
    );
  await expect.poll(alarms).toEqual([1, 1]);
  await viewMessage(gus.page);
  await status(gus).getByText(pattern('urgent.nextStep')).waitFor();

  const release = await gus.hold('AcknowledgeMessage');
  await bannerIn(gus.page).getByRole('button', named('urgent.acknowledge')).click();
  await expect.poll(alarms).toEqual([0, 0]);
  expect(await bannerIn(second).count()).toBe(1);
  release();
  for (const tab of tabs) await bannerIn(tab).waitFor({ state: 'detached' });

  const { message } = await client.messages.sendMessage(
    { target, text: 'Oops', clientMessageId: 'c', content },
    hal,
  );
  await bannerIn(second).waitFor();
  // The open conversation asks for the recipients, and the deletion can overtake that request.
  gus.foreseen = /\(MESSAGE_DELETED\) .*\/GetUrgent/;
  await client.messages.deleteMessages(
    { conversationId, seqs: [message?.seq ?? 0n], forEveryone: true },
    hal,
  );
  for (const tab of tabs) await bannerIn(tab).waitFor({ state: 'detached' });
  await button(gus, t('urgent.acknowledge')).waitFor({ state: 'detached' });
});
