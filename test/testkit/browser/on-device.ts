import type { Page } from 'playwright-core';
import { eventually } from '../../../harness/deadline.js';

/** Runs in the page: all that the device keeps of the conversations, unsealed. */
const keptTexts = (store: 'texts' | 'holder'): string => `(async () => {
  const done = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
  const database = await done(indexedDB.open('holdfast-kept'));
  const values = await done(database.transaction('${store}').objectStore('${store}').getAll());
  const sealed = values.flatMap((value) => (value.kind ? value : (value.text ?? [])));
  database.close();
  const unseal = async ({ key, iv, bytes }) =>
    new TextDecoder().decode(await crypto.subtle.decrypt({ name: 'AES-GCM', iv }, key, bytes));
  return (await Promise.all(sealed.map(unseal))).join();
})()`;

/** What the device keeps of the conversations, as JSON. */
export async function keptOnDevice(page: Page): Promise<string> {
  return page.evaluate<string>(keptTexts('texts'));
}

/** The texts of the offline copy, as JSON. */
export async function offlineCopy(page: Page): Promise<string> {
  return page.evaluate<string>(keptTexts('holder'));
}

/** Waits until what the device keeps contains this text. */
export async function onDevice(page: Page, text: string): Promise<void> {
  await eventually(`the device keeps ${text}`, async () => (await keptOnDevice(page)).includes(text));
}

/** Waits until the outbox has stored a message of one line. The page shows it earlier, and keeps it as a draft until then. */
export async function inOutbox(page: Page, text: string): Promise<void> {
  await eventually(`the outbox has stored ${text}`, async () => {
    const values = await page.evaluate<string[]>('Object.values(localStorage)');
    return !values.some((value) => value.split('\n').includes(text));
  });
}
