import { expect, it } from 'vitest';
import { backgroundParts } from '../testkit/browser/background-parts.js';
import { TestBrowser, phone, type Person } from '../testkit/browser/browser.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join, login } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();
const server = shared(() => startServer());

/** What Safari 16.4 lacks, and the page or a library could come to use. */
const newer = `
  Element.prototype.checkVisibility URL.canParse URL.parse AbortSignal.any Promise.withResolvers Promise.try
  Object.groupBy Map.groupBy Array.fromAsync RegExp.escape Response.json Response.prototype.bytes Blob.prototype.bytes
  Set.prototype.union Set.prototype.intersection Set.prototype.difference ArrayBuffer.prototype.transfer
  Uint8Array.fromBase64 Uint8Array.prototype.toBase64 CSS.highlights Document.prototype.startViewTransition
  HTMLElement.prototype.showPopover ReadableStream.prototype[Symbol.asyncIterator]
  Iterator.prototype.map Iterator.prototype.filter Iterator.prototype.find Iterator.prototype.some
  Iterator.prototype.every Iterator.prototype.forEach Iterator.prototype.reduce Iterator.prototype.toArray
  window.Highlight window.requestIdleCallback window.cancelIdleCallback`;

async function likeSafari16({ context }: Person): Promise<void> {
  await context.addInitScript(newer.replace(/\S+/g, 'delete $&;'));
  await context.addInitScript(`{
    const { supports } = CSS;
    CSS.supports = (...what) => !/field-sizing|light-dark/.test(what.join()) && supports(...what);
  }`);
  await context.route('**/*.css', async (route) => {
    const response = await route.fetch();
    const body = (await response.text()).replace(
      /light-dark\(|field-sizing:|content-visibility:/g,
      'unknown-$&',
    );
    await route.fulfill({ response, body });
  });
}

/** Runs in the page: the colours of the list and the messages. */
const colours = `[...document.querySelectorAll('body, nav, [data-row="message"], [data-said], [data-said] *, [data-bubble]')]
  .map((one) => getComputedStyle(one))
  .map(({ color, backgroundColor, borderTopColor, boxShadow }) => [color, backgroundColor, borderTopColor, boxShadow])`;

it('works with what Safari 16.4 has, in the same colours', async () => {
  const { address, webAddress } = server();
  const client = connect(address);
  const [old, recent] = [await browser.person(), await browser.person()];
  await likeSafari16(old);
  await old.signUp(webAddress, 'ann');
  const [ann, ben] = [await login(client, 'ann'), await join(client, 'ben')];
  const text = '*Look* at `this`: https://chat.example/a\n> quoted';
  const target = { case: 'username' as const, value: 'ann' };
  await client.messages.sendMessage({ target, text, clientMessageId: crypto.randomUUID() }, ben);
  await old.talkTo('ben');
  await old.say('ben', text);
  await expect
    .poll(
      async () => (await client.messages.listMessages({ target: { ...target, value: 'ben' } }, ann)).messages,
    )
    .toHaveLength(2);
  await recent.logIn(webAddress, 'ann');
  await recent.talkTo('ben');
  for (const { page } of [old, recent]) {
    await page.locator('[data-row="message"] blockquote').nth(1).waitFor();
    await backgroundParts(page);
    await page.mouse.move(0, 0);
  }
  const looks = [
    ['light', {}],
    ['dark', {}],
    ['light', { theme: 'dark', accent: 'plum' }],
    ['dark', { theme: 'light', accent: 'blue' }],
  ] as const;
  for (const [colorScheme, chosen] of looks) {
    for (const { page } of [old, recent]) {
      await page.emulateMedia({ colorScheme });
      await page.evaluate(`void Object.assign(document.documentElement.dataset, ${JSON.stringify(chosen)})`);
    }
    await expect
      .poll(async () => {
        const [one, other] = [await old.page.evaluate(colours), await recent.page.evaluate(colours)];
        return JSON.stringify(one) === JSON.stringify(other) || { one, other };
      })
      .toBe(true);
  }
  await old.page.keyboard.press('ControlOrMeta+k');
  await old.page.locator('input:focus').waitFor();
});

it('tells the user of a still older browser what is needed', async () => {
  const person = await browser.person({ viewport: phone });
  await person.context.addInitScript('delete String.prototype.isWellFormed');
  // Such a browser can't read the page's scripts.
  await person.context.route('**/assets/*.js', (route) =>
    route.fulfill({ contentType: 'text/javascript', body: '' }),
  );
  await person.page.goto(server().webAddress);
  expect(await person.page.locator('body').innerText()).toMatch(/^.*Safari 16\.4.*Chrome 120.*$/);
  expect(await violations(person)).toEqual([]);
});
