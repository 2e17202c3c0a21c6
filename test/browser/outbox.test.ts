import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import { TestBrowser, phone } from '../testkit/browser/browser.js';
import { inOutbox } from '../testkit/browser/on-device.js';
import { named, t } from '../testkit/browser/texts.js';
import { connect, join, type ApiClient } from '../testkit/client/api-client.js';
import { startServer } from '../testkit/server/running-server.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use();

it('sends once what was on its way when the server was killed and the tab closed', async () => {
  const [port = 0, webPort = 0] = await freePorts(2);
  const folder = await temporaryFolder();
  const config = { host: '127.0.0.1', port, web_port: webPort };
  const server = await ServerProcess.start(folder, { config });
  const ben = await join(connect(server.address), 'ben');
  const ann = await browser.person();
  await ann.signUp(server.webAddress, 'ann');
  await ann.talkTo('ben');
  ann.nodesFail = true;
  const said = Array.from({ length: 20 }, (_, i) => `number ${i}`);
  for (const [i, text] of said.entries()) {
    await ann.say('ben', text);
    if (i === 10) await server.kill();
  }
  await ann.unsent('ben').filter({ hasText: 'number 19' }).getByText(t('conversation.waiting')).waitFor();
  await inOutbox(ann.page, 'number 19');
  await ann.closeTab();

  const again = await ServerProcess.start(folder, { config });
  await ann.page.goto(again.webAddress);
  await ann.loggedInAs('ann');
  // Nothing has to be opened for it.
  const client = connect(again.address);
  const stored = async () => texts(client, ben, 'ann');
  await eventually('the last one is stored', async () => (await stored()).includes('number 19'));
  expect(await stored()).toEqual(said);
});

it('says so where the browser keeps nothing, and asks before it forgets what waits', async () => {
  const server = await startServer();
  const ben = await join(connect(server.address), 'ben');
  const ann = await browser.person();
  const { page } = ann;
  await page.addInitScript('IDBFactory.prototype.open = () => { throw new Error("refused"); }');
  await ann.signUpOnPage(server.webAddress, 'ann');
  await page.getByText(t('menus.notKept')).waitFor();
  await ann.talkTo('ben');
  let asked = 0;
  page.on('dialog', (dialog) => {
    asked += dialog.type() === 'beforeunload' ? 1 : 0;
    void dialog.dismiss();
  });
  ann.nodesFail = true;
  await ann.context.setOffline(true);
  await ann.say('ben', 'waits here');
  await ann
    .unsent('ben')
    .getByText(t('conversation.waiting') + t('conversation.inTabOnly'))
    .waitFor();
  // On a phone the list, which says so, is not beside it.
  await page.setViewportSize(phone);
  await page
    .getByRole('region', named('app.conversation'))
    .getByText(t('list.messagesWait', { count: 1 }))
    .waitFor();
  // It is left where it is: nothing comes of the reload.
  await page.evaluate('location.reload()');
  await eventually('the browser has asked', () => asked === 1);
  await ann.context.setOffline(false);
  await ann.messages('ben').getByText(t('conversation.sent'), { exact: true }).waitFor();
  expect(await texts(connect(server.address), ben, 'ann')).toEqual(['waits here']);
});

/** Runs in the page: its storage opens, but only after the test has called `openLate`. */
const opensLate = `{
  const { open } = IDBFactory.prototype;
  const late = new Promise((resolve) => (window.openLate = resolve));
  IDBFactory.prototype.open = function (...names) {
    const request = open.apply(this, names);
    request.addEventListener = (type, listener) => {
      const heard = type === 'success' ? (event) => late.then(() => listener(event)) : listener;
      EventTarget.prototype.addEventListener.call(request, type, heard);
    };
    return request;
  };
}`;

it('keeps what it can as soon as the browser has opened its storage, however late', async () => {
  const server = await startServer();
  const ann = await browser.person();
  const { page } = ann;
  await page.addInitScript(opensLate);
  await ann.signUpOnPage(server.webAddress, 'ann');
  const line = page.getByText(t('menus.notKept'));
  await line.waitFor();
  await page.evaluate('openLate()');
  await line.waitFor({ state: 'detached' });
  await page.reload();
  await page.getByRole('button', named('common.logIn')).waitFor();
  await page.evaluate('openLate()');
  await ann.loggedInAs('ann');
  expect(await line.count()).toBe(0);
});

async function texts(client: ApiClient, caller: object, username: string): Promise<string[]> {
  const target = { case: 'username' as const, value: username };
  const { messages } = await client.messages.listMessages({ target, pageSize: 200 }, caller);
  return messages.map(({ text }) => text).reverse();
}
