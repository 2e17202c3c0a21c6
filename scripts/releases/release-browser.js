// @ts-check
import { fileURLToPath } from 'node:url';
import { provideBrowser } from '../debian-tool.js';
import { eventually, launchChromium } from './harness.js';

/** @import { Browser, Page } from 'playwright-core' */
/** @import { Chat } from '../../test/releases/recording.js' */

const storageScript = fileURLToPath(new URL('../../test/releases/browser-storage.js', import.meta.url));

/** A release's web app in a new profile of Chromium. */
export class ReleaseBrowser {
  #browser;
  #page;

  /**
   * @param {Browser} browser
   * @param {Page} page
   */
  constructor(browser, page) {
    this.#browser = browser;
    this.#page = page;
  }

  /** @param {string} webAddress */
  static async launch(webAddress) {
    /** @type {unknown} */
    const unpacked = await provideBrowser();
    const browser = await launchChromium({ unpacked: typeof unpacked === 'string' ? unpacked : undefined });
    const context = await browser.newContext({ locale: 'en-GB', timezoneId: 'UTC', serviceWorkers: 'block' });
    const page = await context.newPage();
    page.setDefaultTimeout(45_000);
    await page.addInitScript({ path: storageScript });
    await page.addInitScript('browserStorage.makeKeysExtractable()');
    await page.goto(webAddress);
    return new ReleaseBrowser(browser, page);
  }

  /** @type {(username: string, password: string) => Promise<void>} */
  async logIn(username, password) {
    const page = this.#page;
    await page.getByRole('textbox', { name: 'Username' }).fill(username);
    await page.locator('input[type=password]').fill(password);
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: `Account ${username}` }).waitFor();
  }

  async setUpEncryption() {
    const page = this.#page;
    await this.#go('#/settings/encryption');
    await page.getByRole('button', { name: 'Set up encryption' }).click();
    await page.getByRole('button', { name: 'Create recovery key' }).click();
    await page.getByRole('checkbox', { name: 'saved my recovery key' }).check();
    await page.getByRole('button', { name: 'Done' }).click();
  }

  /** @type {(chat: Pick<Chat, 'route' | 'stored'>, text: string) => Promise<void>} Waits until the server has it. */
  async send(chat, text) {
    await this.#open(chat);
    await this.#submit(text);
    await this.#row(text).and(this.#page.locator(':not([data-pending])')).waitFor();
  }

  /** @param {readonly Chat[]} chats */
  async writeOffline(chats) {
    const page = this.#page;
    for (const chat of chats) {
      const { edit, file, waiting, draft } = chat;
      await this.#open(chat);
      if (edit) {
        await page.locator('#compose').press('ArrowUp');
        await this.#until(`document.activeElement.value === ${JSON.stringify(chat.stored.at(-1))}`);
        await page.locator(':focus').fill(edit);
        await page.keyboard.press('Enter');
        await this.#row(edit).waitFor();
      }
      if (file) {
        const chosen = { name: file.name, mimeType: 'text/plain', buffer: Buffer.from(file.text) };
        await page.locator('input[type=file]').first().setInputFiles(chosen);
        await page.getByText(file.name).first().waitFor();
      }
      await this.#submit(waiting);
      await this.#row(waiting).waitFor();
      // A message counts as a draft until the outbox has stored it.
      await this.#until(`!Object.values(localStorage).includes(${JSON.stringify(waiting)})`);
      await page.locator('#compose').fill(draft);
    }
  }

  /** @returns {Promise<string>} All that the page has stored. */
  async dump() {
    // Leaving the app makes it save what it has postponed, and stop writing.
    const blank = new URL('/blank', this.#page.url()).href;
    const page = await this.#page.context().newPage();
    await this.#page.close();
    await page.route(blank, (route) => route.fulfill({ contentType: 'text/html', body: '' }));
    await page.goto(blank);
    await page.addScriptTag({ path: storageScript });
    return page.evaluate('browserStorage.dump()');
  }

  async close() {
    await this.#browser.close();
  }

  /** @param {string} expression The page's policy forbids the `eval` that `waitForFunction` uses. */
  async #until(expression) {
    await eventually(expression, async () => (await this.#page.evaluate(expression)) === true);
  }

  /** @param {string} route */
  async #go(route) {
    await this.#page.evaluate(`location.hash = ${JSON.stringify(route)}`);
  }

  /** @param {Pick<Chat, 'route' | 'stored'>} chat */
  async #open({ route, stored: [first = ''] }) {
    await this.#go(route);
    await this.#row(first).waitFor();
  }

  /** @param {string} text */
  async #submit(text) {
    await this.#page.locator('#compose').fill(text);
    await this.#page.keyboard.press('Enter');
  }

  /** @param {string} text */
  #row(text) {
    return this.#page.locator('[data-row=message]', { hasText: text });
  }
}
