import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { TestBrowser } from '../testkit/browser/browser.js';
import { libraryGroup } from '../testkit/client/library-group.js';
import { HttpProxy } from '../testkit/network/http-proxy.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();

it('holdfast/client sends, receives and transfers a file in a page of another origin', async () => {
  const { address, webAddress } = await startServer();
  const { token, texts } = await libraryGroup([address], 'ann');
  const site = await HttpProxy.start(webAddress);
  site.intercept = ({ url = '' }) =>
    url.endsWith('.js')
      ? {
          status: 200,
          headers: { 'content-type': 'text/javascript' },
          body: readFileSync(`dist/library${url}`, 'utf8'),
        }
      : { status: 200, headers: { 'content-type': 'text/html' }, body: '<!doctype html>' };
  const { page } = await browser.person();
  await page.goto(site.url);
  // A string, because the test runner rewrites import().
  await page.evaluate(`(async () => {
    const { connect } = await import('/client.js');
    const bot = await connect(${JSON.stringify({ servers: [webAddress], token })});
    const fileIds = [await bot.upload('note.txt', new Blob(['Its content']))];
    for await (const { message } of bot.events({ onConnected: () => bot.send('#ann', 'A file', { fileIds }) })) {
      const parts = await Array.fromAsync(bot.download(message, message.files[0].id));
      await bot.reply(message, await new Blob(parts).text());
      await bot.close();
    }
  })()`);
  expect(await texts()).toEqual(['A file', 'Its content']);
});
