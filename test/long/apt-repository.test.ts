// release.test.ts lets apt use a repository.
import { execFileSync } from 'node:child_process';
import { appendFile, copyFile, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { addToRepository } from '../../scripts/release/apt-repository.js';
import { SigningKey } from '../../scripts/release/signing-key.js';
import { makeSigningKey } from '../testkit/release/signing-key.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

async function emptyPackage(version: string, architecture = 'amd64', description = 'chat'): Promise<string> {
  const tree = join(await temporaryFolder(), 'tree');
  await mkdir(join(tree, 'DEBIAN'), { recursive: true, mode: 0o755 });
  const fields = [`Version: ${version}`, `Architecture: ${architecture}`, `Description: ${description}`];
  await writeFile(join(tree, 'DEBIAN/control'), `Package: holdfast\nMaintainer: Ann\n${fields.join('\n')}\n`);
  execFileSync('dpkg-deb', ['--build', tree], { stdio: 'pipe' });
  return `${tree}.deb`;
}

function load(file: string, passphrase?: string): SigningKey {
  const key = SigningKey.load(file, passphrase);
  onTestFinished(() => key.close());
  return key;
}

async function repository() {
  const [folder, keyFile, first] = [
    await temporaryFolder(),
    await makeSigningKey(),
    await emptyPackage('1.0.0'),
  ];
  const key = load(keyFile);
  addToRepository(folder, [first], key);
  const versions = async (architecture = 'amd64') =>
    (await readFile(join(folder, `dists/stable/main/binary-${architecture}/Packages`), 'utf8')).match(
      /(?<=^Version: ).*/gm,
    );
  return { folder, keyFile, key, first, versions };
}

it('keeps earlier versions and other architectures, and never replaces a version', async () => {
  const { folder, key, first, versions } = await repository();
  addToRepository(folder, [await emptyPackage('1.1.0', 'arm64')], key);
  addToRepository(folder, [first, await emptyPackage('1.1.0')], key);
  expect([await versions(), await versions('arm64')]).toEqual([['1.0.0', '1.1.0'], ['1.1.0']]);
  const rebuilt = await emptyPackage('1.0.0', 'amd64', 'rebuilt');
  expect(() => addToRepository(folder, [rebuilt], key)).toThrow('raise the version');
});

it('signs nothing that somebody else has put into the repository', async () => {
  const { folder, key, versions } = await repository();
  await copyFile(await emptyPackage('9.0.0'), join(folder, 'pool/main/holdfast_9.0.0_amd64.deb'));
  await appendFile(join(folder, 'dists/stable/main/binary-amd64/Packages'), '\nVersion: 9.0.0\n');
  addToRepository(folder, [], key);
  expect(await versions()).toEqual(['1.0.0']);

  await appendFile(join(folder, 'pool/main/holdfast_1.0.0_amd64.deb'), 'x');
  expect(() => addToRepository(folder, [], key)).toThrow('1.0.0_amd64.deb is missing or was changed');
  const signed = join(folder, 'dists/stable/InRelease');
  const original = await readFile(signed, 'utf8');
  const foreign = load(await makeSigningKey()).signInline('Label: Other\n');
  for (const text of [
    original.replace('Label: Holdfast', 'Label: Other'),
    original + foreign,
    foreign + original,
  ]) {
    await writeFile(signed, text);
    expect(() => addToRepository(folder, [], key)).toThrow('InRelease was changed');
  }
  await rm(signed);
  expect(() => addToRepository(folder, [], key)).toThrow('InRelease is missing');
});

it('accepts a new key only after it has signed together with the old one', async () => {
  const { folder, keyFile, versions } = await repository();
  const newFile = await makeSigningKey();
  expect(() => addToRepository(folder, [], load(newFile))).toThrow('another key signed it');
  await appendFile(keyFile, await readFile(newFile));
  addToRepository(folder, [], load(keyFile));
  addToRepository(folder, [await emptyPackage('1.1.0')], load(newFile));
  expect(await versions()).toEqual(['1.0.0', '1.1.0']);
});

it('refuses a wrong passphrase and a public key', async () => {
  const file = await makeSigningKey('correct horse');
  expect(() => load(file, 'wrong')).toThrow('HOLDFAST_SIGNING_PASSPHRASE');
  await writeFile(file, load(file, 'correct horse').publicKey());
  expect(() => load(file)).toThrow('has no secret key');
});
