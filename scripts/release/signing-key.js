// @ts-check
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** The publisher's OpenPGP key, in a temporary keyring. Every method throws if gpg fails. */
export class SigningKey {
  #home = mkdtempSync(join(tmpdir(), 'holdfast-gpg-'));
  /** @type {string[]} */
  #signers = [];

  /**
   * Signs once, so that a wrong passphrase or an expired key shows before a long build.
   * @param {string} file From `gpg --export-secret-keys`. If it has several keys, each one signs.
   * @param {string} [passphrase]
   */
  static load(file, passphrase = '') {
    const content = readFileSync(file);
    const key = new SigningKey();
    try {
      // Other users could read it in the arguments.
      writeFileSync(join(key.#home, 'passphrase'), passphrase, { mode: 0o600 });
      key.#gpg(['--import'], content);
      const listed = key.#gpg(['--with-colons', '--list-secret-keys']).matchAll(/^sec:.*\nfpr:+(\w+)/gm);
      key.#signers = [...listed].map(([, fingerprint = '']) => `--local-user=${fingerprint}`);
      if (key.#signers.length === 0)
        throw new Error(`${file} has no secret key. Create it with gpg --export-secret-keys.`);
      key.signInline('');
      return key;
    } catch (error) {
      key.close();
      throw error;
    }
  }

  publicKey() {
    return this.#gpg(['--armor', '--export']);
  }

  /** @param {string} text */
  signInline(text) {
    return this.#gpg([...this.#signers, '--digest-algo=SHA512', '--clearsign'], text);
  }

  /** @param {string} text */
  signDetached(text) {
    return this.#gpg([...this.#signers, '--digest-algo=SHA512', '--armor', '--detach-sign'], text);
  }

  /**
   * Returns the signed text. Throws unless this key has signed it.
   * @param {string} signed From `signInline`.
   */
  verify(signed) {
    const text = join(this.#home, 'verified');
    // gpg also fails for a second signature by a key that was retired since, so its status lines decide.
    const { stdout, stderr } = this.#run(['--yes', '--status-fd=1', '--output', text, '--decrypt'], signed);
    const isOneMessage = signed.match(/^-----BEGIN PGP/gm)?.length === 2;
    const isRefused = /^\[GNUPG:] (ERROR|BADSIG|BADARMOR|UNEXPECTED) /m.test(stdout);
    if (!isOneMessage || isRefused || !/^\[GNUPG:] VALIDSIG /m.test(stdout))
      throw new Error(`gpg found no valid signature:\n${stderr.trim()}`);
    return readFileSync(text, 'utf8');
  }

  close() {
    spawnSync('gpgconf', ['--homedir', this.#home, '--kill', 'gpg-agent']);
    rmSync(this.#home, { recursive: true, force: true });
  }

  /**
   * @param {readonly string[]} args
   * @param {string | Buffer} [input]
   */
  #gpg(args, input) {
    const { status, stdout, stderr } = this.#run(args, input);
    if (status !== 0)
      throw new Error(`gpg failed. Check the key and HOLDFAST_SIGNING_PASSPHRASE.\n${stderr.trim()}`);
    return stdout;
  }

  /**
   * @param {readonly string[]} args
   * @param {string | Buffer} [input]
   */
  #run(args, input = '') {
    const passphrase = ['--pinentry-mode=loopback', '--passphrase-file', join(this.#home, 'passphrase')];
    const options = ['--homedir', this.#home, '--batch', ...passphrase];
    const result = spawnSync('gpg', [...options, ...args], { input, encoding: 'utf8' });
    if (result.status === null)
      throw new Error(`could not run gpg: ${result.error?.message ?? result.stderr}`);
    return result;
  }
}
