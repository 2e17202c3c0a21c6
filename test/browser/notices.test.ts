import { expect, it } from 'vitest';
import { TestBrowser, phone } from '../testkit/browser/browser.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();

it('shows whom a step reaches, and warns on a phone until the warning is dismissed', async () => {
  const server = await startServer();
  const client = connect(server.address);
  const ann = await browser.person({ viewport: phone });
  const { page } = ann;
  await ann.signUp(server.webAddress, 'ann');
  await Promise.all(['ben', 'cat'].map(async (name) => join(client, name)));
  const { conversation } = await client.conversations.createGroup(
    { title: 'Ops', usernames: ['ben'] },
    await login(client, 'ann'),
  );
  const address = `${server.webAddress}/#/conversation/${conversation?.id ?? ''}`;
  await page.goto(`${address}/details`);
  await page.getByRole('button', { name: 'Escalation' }).click();
  await page.getByRole('button', { name: 'Add a step' }).click();
  await page.getByText("Won't work until an admin sets up a mail server.").waitFor();
  await page.getByLabel('Usernames').fill('ben, cat');
  const reach = page.getByRole('group', { name: 'Step 1' }).getByRole('status');
  await expect
    .poll(async () => reach.innerText())
    .toMatch(/reaches nobody\s+No device with notifications\W+ben\W+Not in this channel\W+cat/);
  expect(await violations(ann)).toEqual([]);
  await page.getByLabel('Usernames').fill('ben');
  await page.getByRole('button', { name: 'Save' }).click();

  const banner = page.getByRole('region', { name: 'Notices' });
  await banner.getByText('An escalation step reaches nobody').waitFor();
  await page.goto(address);
  await page.reload();
  await ann.field('Ops').waitFor();
  await banner.getByText(/Ops.* · Step 1/).waitFor();
  expect(await violations(ann)).toEqual([]);
  await banner.getByRole('button', { name: 'Review steps' }).click();
  await reach.getByText('This step reaches nobody').waitFor();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await banner.getByRole('button', { name: 'Dismiss' }).click();
  await banner.waitFor({ state: 'detached' });
});
