import type { Locator, Page } from 'playwright-core';
import { eventually } from '../../../harness/deadline.js';
import { atRest } from './at-rest.js';
import { named, t } from './texts.js';

/** Waits for the parts that load later and show nothing, such as notifications. They come with the toasts. */
export async function backgroundParts(page: Page): Promise<void> {
  await page.locator(`[role=status][aria-label="${t('messages.deletions')}"]`).waitFor({ state: 'attached' });
  await atRest(page);
}

/** The button for emoji, which comes with the toolbar and the keys that format. */
export function emojiButton(page: Page): Locator {
  return page.getByRole('button', named('conversation.emoji')).and(page.locator('[aria-haspopup]'));
}

/** Waits until the page has prefetched the scripts that it needs if its node fails. */
export async function fetchedParts(page: Page): Promise<void> {
  await eventually('the page has fetched its parts', async () => {
    const fetched = await page.evaluate<string>(
      `performance.getEntriesByType('resource').map(({ name }) => name).join()`,
    );
    return ['welcome', 'everyday', 'paged-screen', 'files', 'pages'].every((name) =>
      fetched.includes(`/assets/${name}-`),
    );
  });
}
