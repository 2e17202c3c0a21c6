import { expect, it } from 'vitest';
import { freePorts } from '../../harness/free-port.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { named, pattern } from '../testkit/browser/texts.js';
import { IdentityProvider } from '../testkit/external/identity-provider.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();
const name = 'chat.team.localhost';

it("uses the public URL from a node's own address, and offers the passkeys of a parent domain", async () => {
  const [port = 0] = await freePorts(1);
  const url = `http://${name}:${port}`;
  const own = `http://127.0.0.1:${port}`;
  const identity = await IdentityProvider.start([`${url}/sign-in/back/work`]);
  await startServer({ url, host: '127.0.0.1', web_port: port, sign_in: { providers: [identity.settings] } });
  const ann = await browser.person({ hosts: [name], permissions: ['clipboard-read', 'clipboard-write'] });
  const { page } = ann;
  identity.next = 'ann';
  await page.goto(own);
  await page.getByRole('button', named('outside.with', { provider: 'Example' })).click();
  await ann.loggedInAs('ann');
  expect(new URL(page.url()).origin).toBe(own);
  await page.getByRole('searchbox', named('list.findAll')).fill('nobody');
  await page.getByRole('button', named('finding.copyAddress')).first().click();
  expect(await page.evaluate('navigator.clipboard.readText()')).toBe(url);

  await page.goto(url);
  await page.evaluate(`window.asked = []; void (navigator.credentials.get = async ({ publicKey }) => {
    asked.push(publicKey.rpId);
    throw new DOMException('none was chosen', 'NotAllowedError');
  })`);
  await page.getByRole('button', named('security.logInWithPasskey')).click();
  await page
    .getByRole('button', { name: pattern('security.logInWithPasskeyOf', { domain: /.?team\.localhost.?/ }) })
    .click();
  await page.waitForFunction(
    () => 'asked' in globalThis && String(Reflect.get(globalThis, 'asked')).includes(','),
  );
  expect(await page.evaluate('asked')).toEqual([name, 'team.localhost']);
});
