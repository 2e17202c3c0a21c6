import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { TestBrowser, type Person } from '../testkit/browser/browser.js';
import { named, regex, t } from '../testkit/browser/texts.js';
import { join as signUp } from '../testkit/client/api-client.js';
import { readWeb } from '../testkit/client/web-files.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { heic } from '../testkit/data/iso-files.js';

type Shown = { readonly complete: boolean; readonly naturalWidth: number };

const browser = TestBrowser.use();

/** Whether the photo is drawn in the conversation. */
async function sees({ page }: Person, partner: string): Promise<boolean> {
  // At the start of the name: "channels" contains "ann".
  await page
    .getByRole('link', { name: regex`^${partner}` })
    .first()
    .click();
  const pictures = page.locator('main section img[src^="blob:"]');
  return pictures.evaluateAll((all) =>
    (all as unknown as readonly Shown[]).some(
      ({ complete, naturalWidth }) => complete && naturalWidth === 64,
    ),
  );
}

it('a photo from a phone stays when two nodes die and a third loses its disk, for those who may see it', async () => {
  const cluster = await TestCluster.start(5);
  await cluster.pagesKnowAll();
  const [first, , third] = cluster.nodes;
  if (!first || !third) throw new Error('there are no nodes');
  const [asAnn, asBen, asCat] = [
    await signUp(third.client, 'ann'),
    await signUp(third.client, 'ben'),
    await signUp(third.client, 'cat'),
  ];
  const open = async (address: string, name: string) => {
    const person = await browser.person();
    person.nodesFail = true;
    await person.logIn(address, name);
    return person;
  };
  const ann = await open(first.webAddress, 'ann');
  await ann.talkTo('ben');
  await ann.page.evaluate(`{
    const data = new DataTransfer();
    const bytes = Uint8Array.from(atob('${heic.toString('base64')}'), (one) => one.charCodeAt(0));
    data.items.add(new File([bytes], 'IMG_0001.HEIC'));
    const init = { clipboardData: data, bubbles: true, cancelable: true };
    document.body.dispatchEvent(new ClipboardEvent('paste', init));
  }`);
  await ann.page.getByRole('group', named('files.filesToSend')).getByText('IMG_0001').waitFor();
  await ann.page.getByRole('button', named('conversation.send')).click();
  await ann.messages('ben').getByText(t('conversation.sent'), { exact: true }).waitFor();

  await third.stop();
  await rm(join(third.dataFolder, 'files'), { recursive: true });
  await rm(join(third.dataFolder, 'previews'), { recursive: true, force: true });
  await third.start();
  await eventually('all nodes have the photo', async () => {
    const { nodes } = await first.client.cluster.getStatus({}, asAnn);
    return nodes.every(({ missingFileBytes }) => missingFileBytes === 0n);
  });
  await Promise.all([first.kill(), cluster.node(1).kill()]);
  // From the node that has lost its disk.
  for (const [name, partner] of [
    ['ann', 'ben'],
    ['ben', 'ann'],
  ] as const) {
    const person = await open(third.webAddress, name);
    await eventually(`${name} sees it`, async () => sees(person, partner));
  }

  const { conversations } = await third.client.conversations.listConversations({}, asBen);
  const place = { conversationId: conversations[0]?.id ?? '', seq: 1n };
  const { messages } = await third.client.files.listFiles(place, asBen);
  const fileId = messages[0]?.files[0]?.id ?? '';
  expect((await readWeb(third.webAddress, asBen, { fileId, ...place })).length).toBeGreaterThan(0);
  await expect(readWeb(third.webAddress, asCat, { fileId, ...place })).rejects.toThrow('NOT_FOUND');
});
