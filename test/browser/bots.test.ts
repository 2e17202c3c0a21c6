import { expect, it } from 'vitest';
import { TestBrowser } from '../testkit/browser/browser.js';
import { connect, login } from '../testkit/client/api-client.js';
import { Receiver } from '../testkit/domain/bots.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();

it('an owner makes a webhook and a slash command in the details of a group, and ends them', async () => {
  const server = await startServer({ bots: { allowed_addresses: ['127.0.0.1'] } });
  const receiver = await Receiver.start();
  receiver.reply = () => ({ body: 'It is deployed' });
  const person = await browser.person();
  const { page } = person;
  await person.signUp(server.webAddress, 'ann');
  const client = connect(server.address);
  await client.conversations.createGroup({ title: 'Ops', handle: 'ops' }, await login(client, 'ann'));
  await page.getByRole('link', { name: /Ops/ }).click();
  await page.getByRole('link', { name: 'Details', exact: true }).click();
  await page.getByRole('link', { name: 'Bots and webhooks' }).click();
  await page.getByRole('checkbox', { name: 'Page for every post' }).check();
  await page.getByRole('button', { name: 'Add bot' }).click();
  const shown = async (name: string) =>
    (await page.getByRole('dialog').getByRole('group', { name }).locator('code').textContent()) ?? '';
  const address = await shown('Webhook address');
  const [url, key] = [await shown('Integration URL'), await shown('Integration key')];
  const event = { routing_key: key, event_action: 'resolve', dedup_key: 'unknown' };
  expect((await fetch(url, { method: 'POST', body: JSON.stringify(event) })).status).toBe(202);
  await page.getByRole('button', { name: 'Done' }).click();
  await page.getByText('Pages for every post').waitFor();
  const post = async () =>
    fetch(address, { method: 'POST', body: '{"text": "Disk is full", "username": "ann"}' });
  await post();
  const messages = page.getByRole('list', { name: 'Messages in Ops' });
  await messages.getByText('Disk is full').waitFor();
  await messages
    .getByRole('listitem')
    .filter({ hasText: /ops-alerts\[bot\].*Disk is full/ })
    .waitFor();

  await page.getByRole('button', { name: 'Slash command' }).click();
  await page.getByRole('textbox', { name: 'Command' }).fill('/deploy');
  await page.getByRole('textbox', { name: 'Address to call' }).fill(receiver.url);
  await page.getByRole('button', { name: 'Add', exact: true }).click();
  await page
    .getByRole('dialog')
    .getByText(/^whsec_/)
    .waitFor();
  await page.getByRole('button', { name: 'Done' }).click();
  await person.field('Ops').fill('/deploy web');
  await page.keyboard.press('Enter');
  await messages.getByText('It is deployed').waitFor();

  await page.getByRole('button', { name: 'End: Webhook address' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'End', exact: true }).click();
  await expect.poll(async () => (await post()).status).toBe(404);
  await page.getByRole('button', { name: 'Remove ops-alerts[bot]' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Remove', exact: true }).click();
  await page.getByRole('list', { name: 'Bots and webhooks' }).waitFor({ state: 'detached' });
});
