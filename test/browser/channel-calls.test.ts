import { expect, it } from 'vitest';
import { TestBrowser, type Person } from '../testkit/browser/browser.js';
import { pickPeople } from '../testkit/browser/pick-people.js';
import { named, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, login } from '../testkit/client/api-client.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({
  args: [
    '--use-fake-device-for-media-stream',
    '--use-fake-ui-for-media-stream',
    '--allow-loopback-in-peer-connection',
  ],
});

const button = ({ page }: Person, name: string) => page.getByRole('button', { name, exact: true });
const mark = ({ page }: Person, count: number) => page.getByRole('img', named('calls.inCall', { count }));

it('marks a live call, rings a member into it, and records it after its starter has left', async () => {
  const server = await startServer();
  const [ann, ben] = [await browser.person(), await browser.person()];
  for (const [name, person] of Object.entries({ ann, ben })) await person.signUp(server.webAddress, name);
  const client = connect(server.address);
  const asAnn = await login(client, 'ann');
  const { conversation } = await client.conversations.createGroup(
    { title: 'Ops', usernames: ['ben'] },
    asAnn,
  );
  const conversationId = conversation?.id ?? '';
  await ann.page.goto(`${server.webAddress}/#/conversation/${conversationId}`);
  await button(ann, t('calls.voiceCall')).click();
  await ann.page.getByText(t('calls.inProgress')).waitFor();

  // An app that opens during the call learns of it, and doesn't ring.
  await ben.page.reload();
  await ben.page
    .getByRole('link')
    .filter({ has: mark(ben, 1) })
    .click();
  await ben.page.getByText(t('calls.inProgress')).waitFor();
  await button(ben, t('calls.join')).waitFor();
  await button(ben, `${t('calls.join')}: ${t('calls.inCall', { count: 1 })}`).waitFor();
  expect(await button(ben, t('calls.accept')).count()).toBe(0);
  expect(await violations(ben)).toEqual([]);

  const ring = async () => {
    await button(ann, t('calls.ringPeople')).click();
    await pickPeople(ann.page.getByRole('textbox', named('calls.ringWho')), 'ben');
    await button(ann, t('calls.ring')).click();
    await ann.page.getByText(t('calls.invite.ringing')).waitFor();
  };
  await ring();
  await button(ben, t('calls.decline')).click();
  await ann.page.getByText(t('calls.invite.declined')).waitFor();
  await ring();
  await button(ben, t('calls.accept')).click();
  await mark(ann, 2).waitFor();
  await ann.page.getByText(t('calls.invite.ringing')).waitFor({ state: 'detached' });

  await button(ann, t('calls.hangUp')).click();
  await mark(ann, 1).waitFor();
  await button(ben, t('calls.hangUp')).click();
  await mark(ann, 1).waitFor({ state: 'detached' });
  await ann.page.getByText(/^ann and ben · \d+ sec$/).waitFor();
  await button(ann, t('calls.voiceCall')).waitFor();

  // A participant's name leads to a direct call.
  await ann.page
    .getByText(/^ann and ben/)
    .getByText('ben')
    .click();
  await button(ann, t('profile.call')).click();
  await button(ben, t('calls.decline')).click();
  await ann.page.getByText(t('calls.declined', { name: 'ben' })).waitFor();
});
