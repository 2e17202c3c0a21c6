import type { Locator, Page } from 'playwright-core';
import { named } from './texts.js';

/** Admin's menu, unfolded. For narrow windows, in which it is behind a button. */
export async function openAdminMenu(page: Page): Promise<Locator> {
  const menu = page.getByRole('navigation', named('common.administration'));
  await menu.getByRole('button', { expanded: false }).click();
  return menu;
}

/** Opens one of Admin's screens in a narrow window. */
export async function chooseInAdminMenu(
  page: Page,
  link: { readonly name: string | RegExp; readonly exact?: boolean },
): Promise<void> {
  await (await openAdminMenu(page)).getByRole('link', link).click();
}
