import { expect, it } from 'vitest';
import { UrgentMode } from '../../src/api/holdfast/v1/content_pb.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { named, pattern, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ whole: true });
const server = shared(async () => startServer());

const content = { type: { case: 'urgent' as const, value: { mode: UrgentMode.ANY } } };

it('takes an alert from its page through a snooze and two hand-overs to the history', async () => {
  const ann = await browser.person();
  await ann.signUp(server().webAddress, 'ann');
  const { page } = ann;
  const client = connect(server().address);
  const [ben, cat] = [await join(client, 'ben'), await join(client, 'cat')];
  const owner = await login(client, 'ann');
  const { conversation } = await client.conversations.createGroup(
    { title: 'Ops', usernames: ['ben', 'cat'] },
    owner,
  );
  const conversationId = conversation?.id ?? '';
  const steps = [{ afterSeconds: 3_600, people: ['ben'] }];
  await client.urgent.setEscalationPolicy({ conversationId, policy: { steps } }, owner);
  await page.evaluate(`location.hash = '#/conversation/${conversationId}/details'`);
  await page.getByRole('button', named('urgent.escalation')).click();
  await page.getByRole('checkbox', { name: t('urgent.pageAgain') }).check();
  await page.getByRole('button', named('common.save')).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });

  await page.evaluate(`location.hash = '#/on-call/alerts'`);
  const open = page.getByRole('region', named('alerts.open'));
  const banner = page.getByRole('region', named('urgent.title'));
  await open.getByText(t('alerts.none')).waitFor();
  const target = { case: 'conversationId' as const, value: conversationId };
  const { message } = await client.messages.sendMessage(
    { target, text: '@ann The disk is full', clientMessageId: 'a', content },
    cat,
  );
  await open.getByText(pattern('urgent.nextStep')).waitFor();
  expect(await violations(ann)).toEqual([]);
  await banner.getByRole('button', { name: t('app.details') }).click();
  await page.getByRole('dialog').getByRole('button', named('urgent.snooze')).click();
  await page.getByRole('menuitem', { name: t('urgent.snoozeHours', { count: 1 }) }).click();
  await page.getByRole('dialog').getByRole('button', named('common.done')).click();
  await banner.waitFor({ state: 'detached' });
  await open.getByText(t('alerts.yours')).waitFor();

  await open.getByRole('button', named('urgent.actions')).click();
  await page.getByRole('menuitem', named('urgent.handOver')).click();
  await page.getByRole('radio', { name: 'ben' }).waitFor({ state: 'attached' });
  await page.getByRole('dialog').getByRole('button', named('urgent.handOverTitle')).click();
  await open.getByText(t('urgent.waitingFor', { names: 'ben' })).waitFor();
  await client.urgent.handOverUrgent(
    { conversationId, seq: message?.seq ?? 0n, to: 'ann', clientRequestId: 'b' },
    ben,
  );
  await banner.getByText(t('urgent.story.again')).waitFor();
  await expect
    .poll(async () =>
      page.evaluate(
        `navigator.locks.query().then(({ held }) => held.some(({ name }) => name === 'holdfast-urgent'))`,
      ),
    )
    .toBe(true);

  // The list can lag behind the banner, and acknowledging the earlier page is refused.
  await open.getByText(t('urgent.waitingFor', { names: 'ann' })).waitFor();
  await open.getByRole('button', named('urgent.acknowledge')).dblclick();
  await open.getByText(pattern('urgent.pagesAgain')).waitFor();
  await open.getByRole('link').click();
  const card = page.locator('[data-row]').getByRole('group', named('urgent.label'));
  await card.getByRole('button', named('urgent.resolve')).click();
  await card.getByText(t('urgent.endedBy.resolved', { name: 'ann' })).waitFor();
  await card.getByRole('button', named('urgent.timeline')).click();
  await page
    .getByRole('dialog')
    .getByText(t('urgent.story.handedOver', { name: 'ben' }))
    .waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('link', named('app.onCall')).click();
  await page.getByRole('link', named('onCall.parts.alerts')).click();
  await open.getByText(t('alerts.none')).waitFor();
  await expect.poll(async () => page.getByRole('cell', { name: 'ann' }).count()).toBe(2);
});
