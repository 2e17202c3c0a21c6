import { execFileSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { temporaryFolder } from '../temporary-folder.js';

/** Returns the path of a new secret key, as a publisher would export it. */
export async function makeSigningKey(passphrase = ''): Promise<string> {
  const home = await temporaryFolder();
  const options = ['--homedir', home, '--batch', '--pinentry-mode=loopback', '--passphrase', passphrase];
  const gpg = (...args: string[]): Buffer => execFileSync('gpg', [...options, ...args], { stdio: 'pipe' });
  const file = join(home, 'key.asc');
  try {
    gpg('--quick-generate-key', 'Publisher <publisher@example.org>', 'ed25519', 'sign', 'never');
    await writeFile(file, gpg('--armor', '--export-secret-keys'));
  } finally {
    execFileSync('gpgconf', ['--homedir', home, '--kill', 'gpg-agent']);
  }
  return file;
}
