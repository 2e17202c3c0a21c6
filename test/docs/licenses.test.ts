import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { noticesOf, npmComponent } from '../../scripts/licenses/components.js';
import { productionPackages } from '../../scripts/release/production-packages.js';
import { itLong } from '../testkit/runner/how-often.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

itLong('every dependency has a license text, and so has every library in its native code', () => {
  const notices = noticesOf(productionPackages().map(npmComponent));
  for (const library of ['vips', 'rsvg', 'vodozemac', 'ed25519-dalek', 'LMDB', 'SQLite'])
    expect(notices).toMatch(new RegExp(`^In \\S+: ${library} `, 'm'));
  for (const license of ['GNU LESSER GENERAL PUBLIC LICENSE', 'MOZILLA PUBLIC LICENSE'])
    expect(notices).toContain(license);
});

it.each([
  ['a', undefined, {}, 'a 1.0.0 declares no license'],
  ['a', 'WTFPL', { LICENSE: '' }, 'a has no license file'],
  ['a', 'MIT', { 'lib/a.node': '' }, 'a has native code'],
  ['@node-rs/argon2-a', 'MIT', { 'a.node': '/registry/src/index/unheard-of-1.2.3/src' }, 'crate unheard-of'],
  ['@img/sharp-libvips-a', 'MIT', { 'a.so.8': '', 'versions.json': '{"jxl":"1"}' }, 'no license for jxl'],
])('a missing license is an error: %s, %s, %j', async (name, license, files, message) => {
  const folder = await temporaryFolder();
  await mkdir(join(folder, 'lib'));
  await writeFile(join(folder, 'package.json'), JSON.stringify({ name, version: '1.0.0', license }));
  for (const [file, content] of Object.entries(files)) await writeFile(join(folder, file), content);
  expect(() => npmComponent(folder)).toThrow(message);
});
