import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { readConfig } from '../../config/config.js';
import { SettingsComparison } from './settings-comparison.js';
import { sharedSettings } from './shared-settings.js';

const nodeWith = (settings: Record<string, unknown>, secret = 'shared') =>
  new SettingsComparison(settings, () => secret);

/** What each node reports. Its id is its position. */
function reports(...settings: Record<string, unknown>[]) {
  const nodes = settings.map((one) => nodeWith(one));
  return nodes.map((node) => {
    for (const [id, other] of nodes.entries()) if (other !== node) node.note(String(id), other.own);
    return node.differences(Object.keys(nodes));
  });
}

async function differingKeys(...files: object[]) {
  const settings = files.map(async (file) => {
    const path = join(await temporaryFolder(), 'config.json');
    await writeFile(path, JSON.stringify(file));
    return sharedSettings(readConfig(path, {}));
  });
  return reports(...(await Promise.all(settings)))[0]?.map(({ key }) => key);
}

it('warns on the odd node, and on all nodes in a tie', () => {
  expect(reports({ url: 'a' }, { url: 'a' }, { url: undefined })).toEqual([
    [],
    [],
    [{ key: 'url', nodeIds: ['0', '1'] }],
  ]);
  expect(reports({ url: 'a' }, { url: 'b' }).flat()).toHaveLength(2);
});

it('ignores order, and keys that only one version knows', () => {
  expect(reports({ a: { x: [1, 2], y: 1 } }, { a: { y: 1, x: [2, 1] }, newer: 1 })).toEqual([[], []]);
});

it('raises no alarm for an old node, or while the secret is rotated', () => {
  const node = nodeWith({ url: 'a' });
  const rotated = nodeWith({ url: 'a' }, 'next').own;
  expect(rotated?.digests.url).not.toBe(node.own?.digests.url);
  node.note('old', undefined);
  node.note('rotated', rotated);
  expect([node.differences(['old', 'rotated']), node.compared(['old', 'rotated'])]).toEqual([[], []]);
});

it('takes written defaults for equal, and leaves out what belongs to one machine', async () => {
  const defaults = {
    limits: {},
    packing: {},
    bots: {},
    calls: {},
    sign_in: {},
    link_previews: { enabled: false },
  };
  const mail = { host: 'mail.example.org', from: 'chat@example.org', user: 'chat', password: 'one' };
  const own = { host: 'beta.example.org', port: 1, mail: { ...mail, password: 'two' } };
  expect(await differingKeys({ mail }, { ...defaults, ...own })).toEqual([]);
});

it('names the keys of the configuration', async () => {
  const file = { url: 'https://chat.example.org', retention: { max_messages: 5 }, push: { enabled: false } };
  expect(await differingKeys({}, file)).toEqual(['url', 'retention.max_messages', 'push']);
});
