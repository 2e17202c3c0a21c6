import { join } from 'node:path';
import sharp from 'sharp';
import { importSource } from '../docs/source.js';
import { root } from '../setup.js';

/** @import { Browser, Page } from 'playwright-core' */
/** @import { Cluster } from '../../harness/cluster.js' */
/** @import { Sample } from './sample-data.js' */

const { named, pattern, t } = await importSource('test/testkit/browser/texts.ts');

const desktop = { width: 1_280, height: 800 };
const phone = { width: 390, height: 760 };

/**
 * Takes all pictures. The last ones cut off the browser and kill two nodes.
 * @param {Browser} browser
 * @param {Cluster} cluster
 * @param {Sample} sample
 */
export async function captureScenes(browser, cluster, { password, launchId, threadSeq, operationsId }) {
  const page = await browser.newPage({
    locale: 'en-GB',
    timezoneId: afternoonZone(),
    reducedMotion: 'reduce',
  });
  page.setDefaultTimeout(60_000);
  const open = async (route, viewport) => {
    await page.setViewportSize(viewport);
    await page.goto(`${cluster.node(0).webAddress}/#/${route}`);
  };

  await open('', phone);
  await page.getByRole('textbox', named('common.username')).fill('ann');
  await page.getByRole('textbox', named('common.password')).fill(password);
  await page.getByRole('button', named('common.logIn')).click();
  await capture(page, 'phone-list', 'Cleo Fischer');

  await open(`conversation/${launchId}`, phone);
  await page.locator('img[src^="blob:"]').nth(1).waitFor();
  await capture(page, 'phone-conversation', t('messages.poll.votes', { count: 5 }));

  await open(`conversation/${launchId}/thread/${threadSeq}`, desktop);
  await capture(page, 'conversation', 'Mostly from the podcast');

  await open(`conversation/${operationsId}`, { width: 640, height: 520 });
  await capture(page, 'webhook', 'DiskAlmostFull');

  await open('search/report', { width: 1_100, height: 660 });
  await capture(page, 'search', 'Have you seen');

  await open('admin/accounts', desktop);
  await capture(page, 'administration', t('admin.newAccount'));

  await open('with/ben', phone);
  await page
    .getByRole('textbox', { name: pattern('conversation.messageTo') })
    .fill('In a tunnel. I am in coach 4.');
  await page.context().setOffline(true);
  await page.getByRole('button', named('conversation.send')).click();
  await capture(page, 'phone-offline', t('list.offline'));
  await page.context().setOffline(false);

  await Promise.all([cluster.node(3).kill(), cluster.node(4).kill()]);
  await open('cluster', desktop);
  // Problems are announced only once they have lasted for a while.
  await page.getByRole('region', named('urgent.title')).waitFor({ timeout: 180_000 });
  await capture(
    page,
    'cluster',
    t('cluster.down', { names: t('cluster.and', { names: 'node4', last: 'node5' }), count: 2 }),
  );

  await open('admin', { ...desktop, height: 1_000 });
  await capture(page, 'overview', t('overview.verdicts.critical'));
}

/**
 * Saves a picture once the text is visible and the page has stopped changing.
 * @param {Page} page
 * @param {string} name
 * @param {string} text
 */
async function capture(page, name, text) {
  await page.getByText(text).filter({ visible: true }).first().waitFor();
  await page.mouse.move(0, 0);
  await page.waitForFunction(
    '[...document.images].every((image) => image.complete || !image.checkVisibility())',
  );
  let previous = Buffer.alloc(0);
  for (let attempt = 0; attempt < 30; attempt += 1) {
    const current = await page.screenshot({ animations: 'disabled' });
    if (current.equals(previous)) {
      const path = join('docs', 'images', `${name}.png`);
      const { size } = await sharp(current)
        .png({ palette: true, dither: 0, compressionLevel: 9 })
        .toFile(join(root, path));
      process.stdout.write(`${path}: ${Math.round(size / 1_024)} KiB\n`);
      return;
    }
    previous = current;
    await page.waitForTimeout(1_000);
  }
  throw new Error(`the page for ${name} keeps changing`);
}

/** A time zone in which it is now between 14:00 and 15:00, so that messages show office hours. */
function afternoonZone() {
  const hoursWest = new Date().getUTCHours() - 14;
  return `Etc/GMT${hoursWest < 0 ? '' : '+'}${hoursWest}`;
}
