import type { Locator, Page } from 'playwright-core';
import { eventually } from '../../../harness/deadline.js';
import { named, t } from './texts.js';

type Action = 'update' | 'page' | 'timeline' | 'edit' | 'resolve' | 'reopen' | 'review';

/** The header and the dialogs of an incident, on a laptop or a phone. */
export class IncidentScreen {
  readonly header: Locator;
  readonly dialog: Locator;

  constructor(readonly page: Page) {
    this.header = page.getByRole('region', named('incidents.incident'));
    this.dialog = page.getByRole('dialog');
  }

  /** Opens a dialog by its button in the header, or from the header's menu. */
  async open(action: Action): Promise<void> {
    const name = named(`incidents.actions.${action}`);
    const button = this.header.getByRole('button', name);
    await this.header.waitFor();
    if ((await button.count()) > 0) await button.click();
    else {
      await this.header.getByRole('button', named('incidents.moreActions')).click();
      await this.page.getByRole('menuitem', name).click();
    }
    await this.page.getByRole('dialog', name).waitFor();
  }

  async choose(option: string): Promise<void> {
    await this.dialog.locator('label').getByText(option, { exact: true }).click();
  }

  /** Sends the dialog's form. As a person would, presses the button again after an error. */
  async submit(): Promise<void> {
    const form = this.dialog.locator('form');
    const button = form.locator('[type=submit]');
    await button.click();
    await eventually(
      'the form is accepted',
      async () => {
        if ((await form.getByRole('alert').count()) > 0) await button.click();
        return (await form.count()) === 0;
      },
      120_000,
    );
  }

  async close(): Promise<void> {
    await this.dialog.getByRole('button', named('common.close')).click();
    await this.dialog.waitFor({ state: 'detached' });
  }

  /** Returns the stored message. */
  async say(text: string): Promise<Locator> {
    await this.page.locator('#compose').fill(text);
    await this.page.getByRole('button', named('conversation.send')).click();
    await this.message(text).waitFor();
    return this.message(text);
  }

  message(text: string): Locator {
    return this.page.locator('[data-row=message]:not([data-pending])', { hasText: text });
  }

  /** The Markdown that the open review downloads. */
  async downloadReview(): Promise<string> {
    const download = this.page.waitForEvent('download');
    await this.dialog.getByRole('button', { name: t('files.download') }).click();
    const parts = (await (await (await download).createReadStream()).toArray()) as Buffer[];
    return Buffer.concat(parts).toString();
  }
}
