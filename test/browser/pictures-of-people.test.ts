import { expect, it } from 'vitest';
import { TestBrowser, type Person } from '../testkit/browser/browser.js';
import { named, t } from '../testkit/browser/texts.js';
import { picture } from '../testkit/data/media.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

type Picture = { readonly naturalWidth: number; readonly naturalHeight: number };

const browser = TestBrowser.use();
const server = shared(() => startServer());

/** The sides of all pictures that are shown beside names. */
async function faces({ page }: Person, within: string): Promise<readonly string[]> {
  const shown = page.locator(`${within} [aria-hidden=true] > img[src]`);
  return shown.evaluateAll((all) =>
    (all as unknown as readonly Picture[]).map(
      ({ naturalWidth, naturalHeight }) => `${naturalWidth}x${naturalHeight}`,
    ),
  );
}

it('shows the pictures of people and groups beside their names, and can change and remove them', async () => {
  // In the other layouts, the sidebar marks a channel with # or a lock.
  const [ann, ben] = [await browser.person({ layout: 'bubbles' }), await browser.person()];
  await ann.signUp(server().webAddress, 'ann');
  await ben.signUp(server().webAddress, 'ben');
  await ann.talkTo('ben');
  await ann.say('ben', 'hello');

  const { page } = ann;
  const choose = async (name: string, mimeType: string, buffer: Buffer) =>
    page.locator('input[type=file][accept]').setInputFiles([{ name, mimeType, buffer }]);
  await page.goto(`${server().webAddress}/#/settings`);
  await page.getByRole('button', named('files.addPicture')).waitFor();
  // The browser says that the picture was refused.
  ann.nodesFail = true;
  await choose('notes.txt', 'text/plain', Buffer.from('not a picture'));
  await page.getByText(t('files.unsuitable')).waitFor();
  ann.nodesFail = false;
  await choose('me.png', 'image/png', await picture().png().toBuffer());
  await page.getByRole('button', named('files.removePicture')).waitFor();
  await expect.poll(async () => faces(ann, 'form')).toEqual(['64x32']);

  await ben.page.reload();
  await expect.poll(async () => faces(ben, 'nav')).toEqual(['64x32']);

  await page.getByRole('button', named('files.removePicture')).click();
  await page.getByRole('button', named('files.addPicture')).waitFor();
  expect(await faces(ann, 'form')).toEqual([]);

  await page.getByRole('button', named('list.newOne')).click();
  await page.getByRole('link', { name: t('common.newGroup') }).click();
  await page.getByRole('textbox', named('groups.title')).fill('Night shift');
  await page.keyboard.press('Enter');
  await page.getByRole('link', named('app.details')).click();
  await page.getByRole('link', named('details.settings')).click();
  await page.getByRole('button', named('files.addPicture')).waitFor();
  await choose('group.png', 'image/png', await picture({ scale: 2 }).png().toBuffer());
  await expect.poll(async () => faces(ann, 'form')).toEqual(['128x64']);
  await expect.poll(async () => faces(ann, 'nav')).toEqual(['128x64']);
});
