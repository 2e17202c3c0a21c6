import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { TestBrowser } from '../testkit/browser/browser.js';
import { named } from '../testkit/browser/texts.js';
import { versions } from './recording.js';
import { devicesOf, startUpgraded } from './upgraded-server.js';

const browser = TestBrowser.use();

/** Fills the storage of an origin, before the app runs there. */
async function restore(page: Page, origin: string, dump: string): Promise<void> {
  const blank = new URL('/blank', origin).href;
  await page.route(blank, (route) => route.fulfill({ contentType: 'text/html', body: '' }));
  await page.goto(blank);
  await page.addScriptTag({ path: join(import.meta.dirname, 'browser-storage.js') });
  await page.evaluate(`browserStorage.restore(${dump})`);
  await page.unroute(blank);
}

it.each(versions)('the browser keeps the session, outbox, drafts and keys of %s', async (version) => {
  const upgraded = await startUpgraded(version);
  const { server, folder, state } = upgraded;
  const devices = await devicesOf('eve', upgraded);
  const eve = await browser.person({ keepsCopy: true });
  const { page } = eve;
  await page.clock.setSystemTime(state.time);
  const dump = await readFile(join(folder, 'browser.json'), 'utf8');
  await restore(page, server.webAddress, dump.replaceAll(state.webAddress, server.webAddress));
  await page.goto(server.webAddress);
  await eve.loggedInAs('eve');

  for (const { route, stored, edit, waiting, file, draft } of state.browser) {
    await page.evaluate(`location.hash = '${route}'`);
    const texts = [...(edit ? stored.with(-1, edit) : stored), waiting];
    await expect
      .poll(async () => page.locator('[data-row=message]:not([data-pending])').allInnerTexts())
      .toEqual(texts.map((text): unknown => expect.stringContaining(text)));
    expect(await page.locator('#compose').inputValue()).toBe(draft);
    if (!file) continue;
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', named('files.downloadThis', { name: file.name })).click(),
    ]);
    expect(await readFile(await download.path(), 'utf8')).toBe(file.text);
  }
  expect(await devicesOf('eve', upgraded)).toEqual(devices);
});
