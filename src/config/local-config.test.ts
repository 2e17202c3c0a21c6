import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryFolder } from '../../test/testkit/temporary-folder.js';
import { readLocalConfig } from './local-config.js';

const here = { configPath: undefined, nodeId: undefined, env: {} };

async function configFile(content: object): Promise<{ readonly path: string; readonly data: string }> {
  const folder = await temporaryFolder();
  const [path, data] = [join(folder, 'config.json'), join(folder, 'data')];
  await writeFile(path, JSON.stringify({ server_data: data, ...content }));
  return { path, data };
}

it('is the installed configuration where no other server is meant', async () => {
  // After `npm start`, the clone has a server of its own.
  const clone = process.cwd();
  process.chdir(await temporaryFolder());
  onTestFinished(() => process.chdir(clone));
  const { path: installed, data } = await configFile({});
  expect(readLocalConfig(here, { installed }).serverData).toBe(data);
  const other = await configFile({});
  expect(readLocalConfig({ ...here, configPath: other.path }, { installed }).serverData).toBe(other.data);
  expect(readLocalConfig(here, { installed: join(data, 'missing') }).serverData).toMatch(/server_data$/);
});

it('is about the only node that has data here', async () => {
  const peers = { node1: 'alpha:9888', node2: 'beta:9888' };
  const { path: configPath, data } = await configFile({ distributed_mode: true, peers });
  const node = () => readLocalConfig({ ...here, configPath }).cluster?.nodeId;
  expect(node).toThrow('Add --node-id with one of these IDs: node1, node2');
  await mkdir(join(data, 'node2'), { recursive: true });
  expect(node()).toBe('node2');
  await mkdir(join(data, 'node1'));
  expect(node).toThrow('Add --node-id with one of these IDs');
});
