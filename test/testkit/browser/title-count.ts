import type { Page } from 'playwright-core';

/** The number of unread messages in the tab's title. */
export async function titleCount(page: Page): Promise<number> {
  return Number(/^\((\d+)\+?\) /.exec(await page.title())?.[1] ?? 0);
}
