import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { SystemService, servicePaths, type Machine } from './system-service.js';

const find = (changes: Partial<Machine>) =>
  SystemService.find({ isRoot: true, exists: () => true, run: () => Promise.resolve('999\n'), ...changes });

it('finds no service without its unit', async () => {
  expect(await find({ isRoot: false, exists: () => false })).toBeUndefined();
});

it('says what to do without root, the user or systemd', async () => {
  await expect(find({ isRoot: false })).rejects.toThrow('with sudo');
  await expect(find({ run: () => Promise.reject(new Error('no such user')) })).rejects.toThrow(
    'systemd-sysusers',
  );
  const service = await find({ exists: (path) => !path.startsWith('/run') });
  expect(await service?.stop()).toBe(false);
  await expect(service?.start()).rejects.toThrow('systemd is not running');
});

it('manages the unit of a node with hand-written peers, if that is installed', async () => {
  const commands: string[] = [];
  const service = await find({ run: (...words) => Promise.resolve(String(commands.push(words.join(' ')))) });
  await service?.ofNode('node2')?.disable();
  expect(commands.at(-1)).toBe('systemctl disable --now holdfast@node2.service');
  expect((await find({ exists: (path) => !path.includes('@') }))?.ofNode('node2')).toBeUndefined();
});

it('has the paths of the units, which differ only in the node id', () => {
  const [plain, template] = ['holdfast', 'holdfast@'].map(
    (name) =>
      readFileSync(new URL(`../../../ops/${name}.service`, import.meta.url), 'utf8').split('[Service]')[1],
  );
  expect(plain).toContain(`serve ${servicePaths.config}\n`);
  expect(plain).toContain(`WorkingDirectory=${servicePaths.data}\n`);
  expect(template?.replace(' --node-id %i', '')).toBe(plain);
});
