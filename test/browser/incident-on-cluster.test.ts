import { expect, it } from 'vitest';
import { incidentMessages, severityText, statusText } from '../../src/client/incidents/texts.js';
import { BotClient } from '../../src/client/rpc/bot-client.js';
import { UrgentClient } from '../../src/client/rpc/urgent-client.js';
import { fetchedParts } from '../testkit/browser/background-parts.js';
import { TestBrowser, phone } from '../testkit/browser/browser.js';
import { IncidentScreen } from '../testkit/browser/incident-screen.js';
import { chooseFromMenu } from '../testkit/browser/message-menu.js';
import { pickPeople } from '../testkit/browser/pick-people.js';
import { named, t } from '../testkit/browser/texts.js';
import { clientOf, password } from '../testkit/client/chat-user.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { startAlertmanager } from '../testkit/external/alertmanager.js';

const browser = TestBrowser.use();
const { t: text } = incidentMessages;
/** Milliseconds: generous, against hanging on a busy machine. */
const limit = 400_000;

it(
  "takes three people from Alertmanager's alert to the review while two of five nodes die",
  async () => {
    const cluster = await TestCluster.start(5);
    await cluster.pagesKnowAll();
    const join = async (name: string, node: number, options = {}) => {
      const person = await browser.person(options);
      person.nodesFail = true;
      await person.signUp(cluster.node(node).webAddress, name);
      return new IncidentScreen(person.page);
    };
    // The nodes of the first two die.
    const ann = await join('ann', 0, { viewport: phone, isMobile: true, hasTouch: true });
    const ben = await join('ben', 1);
    const cleo = await join('cleo', 2);

    const survivor = cluster.node(4);
    const anonymous = clientOf([survivor.address], 60_000);
    const client = anonymous.as((await anonymous.logIn({ username: 'cleo', password })).saved.token);
    const alerts = await client.groups.create({
      title: 'Alerts',
      join: 'open',
      handle: 'alerts',
      usernames: ['ann'],
    });
    const status = await client.groups.create({ title: 'Status', usernames: ['ann', 'ben'] });
    await UrgentClient.of(client).setPolicy(alerts.id, {
      steps: [{ afterSeconds: 0, people: ['ann'], teams: [] }],
    });
    const bots = BotClient.of(client, alerts.id);
    await bots.create('prometheus');
    const { token } = await bots.createToken('prometheus', 'post', '', { urgentAlerts: true });
    const alertmanager = await startAlertmanager({
      route: { receiver: 'holdfast', group_wait: '0s', group_interval: '1s' },
      receivers: [{ name: 'holdfast', webhook_configs: [{ url: `${survivor.webAddress}/hooks/${token}` }] }],
    });
    const labels = [{ alertname: 'CheckoutDown', severity: 'critical' }];
    await alertmanager.tell(labels, 'firing');

    // Ann wakes up, and declares the incident on her phone.
    await ann.page.getByRole('region', named('urgent.title')).getByText('CheckoutDown').click();
    await ann.dialog.getByRole('button', named('urgent.acknowledge')).click();
    await ann.dialog.getByRole('button', named('incidents.declare')).click();
    expect(await ann.dialog.getByLabel(t('incidents.title')).inputValue()).toContain('CheckoutDown');
    await ann.dialog.getByLabel(t('incidents.title')).fill('Checkout is down');
    await ann.choose(severityText('critical'));
    await ann.submit();
    await ann.header.getByText(severityText('critical')).waitFor();

    // Her node dies while she is paging Ben.
    for (const { page } of [ann, ben]) await fetchedParts(page);
    await ann.open('page');
    await pickPeople(ann.dialog.getByLabel(t('incidents.pageWhom')), 'ben');
    await ann.dialog.getByLabel(t('incidents.pageText')).fill('Can you check the deploy?');
    await Promise.all([ann.submit(), cluster.node(0).kill()]);
    await ben.page
      .getByRole('region', named('urgent.title'))
      .getByRole('button', named('urgent.acknowledge'))
      .click();
    await ann.open('page');
    await ann.dialog
      .getByRole('listitem')
      .filter({ hasText: t('urgent.state.acknowledged') })
      .getByText('ben')
      .waitFor();
    await ann.close();

    // His node dies while he is posting an update.
    await ben.page.getByRole('link', { name: 'Checkout is down' }).first().click();
    await ben.open('update');
    await ben.dialog.getByLabel(t('incidents.update'), { exact: true }).fill('The v42 deploy broke payments');
    await ben.choose(statusText('identified'));
    await ben.dialog.getByLabel(t('incidents.announceIn')).selectOption(status.id);
    await Promise.all([ben.submit(), cluster.node(1).kill()]);
    await ann.header.getByText('The v42 deploy broke payments').waitFor();

    // Cleo comes late, by way of the same alert, and is up to date at once.
    await cleo.page.getByRole('link', { name: 'Alerts' }).first().click();
    await chooseFromMenu(cleo.message('CheckoutDown').first(), t('incidents.askToDeclare'));
    await cleo.dialog.getByRole('button', named('incidents.join')).waitFor();
    await cleo.submit();
    for (const shown of [
      'The v42 deploy broke payments',
      statusText('identified'),
      text('incidentClient.leadIs', { name: 'ann' }),
    ])
      await cleo.header.getByText(shown).waitFor();
    await ben.say('Rolling back to v41');
    await cleo.message('Rolling back to v41').hover();
    await cleo.page.getByRole('button', named('incidents.addToTimeline')).click();
    await ann.message('Rolling back to v41').getByText(t('incidents.inTimeline')).waitFor();
    await chooseFromMenu(await ann.say('Add a canary for payments'), t('incidents.markFollowUp'));
    await ben.message('Add a canary for payments').getByText(t('incidents.followUp')).waitFor();

    // The warning goes when Alertmanager reports the end.
    await ann.open('resolve');
    await ann.dialog.getByText(t('incidents.stillFiring')).waitFor();
    await alertmanager.tell(labels, 'resolved');
    await ann.dialog.getByText(t('incidents.stillFiring')).waitFor({ state: 'detached' });
    await ann.submit();
    await ann.dialog
      .getByRole('article')
      .getByText(`Status: ${statusText('resolved')}`)
      .first()
      .waitFor();
    const review = await ann.downloadReview();
    const once = [
      text('incidentClient.entry.declared'),
      text('incidentClient.entry.alertAcknowledged'),
      text('incidentClient.entry.alertResolved'),
      'Can you check the deploy?',
      'The v42 deploy broke payments',
      'Rolling back to v41',
      '- [ ] Add a canary for payments',
      text('incidentClient.review.toAcknowledge', { duration: '' }),
      text('incidentClient.review.toResolve', { duration: '' }),
    ];
    expect(
      once.filter((line) => review.split(line).length !== 2),
      review,
    ).toEqual([]);
    for (const other of [ben, cleo]) {
      await other.header.getByText(statusText('resolved')).waitFor();
      await other.open('review');
    }
    expect(await cleo.downloadReview()).toBe(review);
    // Ben isn't in the alert's channel.
    const withoutAlert = await ben.downloadReview();
    expect(withoutAlert).toContain('Rolling back to v41');
    expect(withoutAlert).not.toContain('CheckoutDown');
    const { items } = await client.listMessages({ target: { conversationId: status.id } });
    expect(items.filter((one) => one.text.includes('The v42 deploy broke payments'))).toHaveLength(1);
  },
  limit,
);
