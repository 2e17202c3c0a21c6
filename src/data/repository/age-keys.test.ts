import { generateX25519Identity, identityToRecipient } from 'age-encryption';
import { expect, it } from 'vitest';
import { parseIdentities, recipientProblem } from './age-keys.js';

const [one, two] = [await generateX25519Identity(), await generateX25519Identity()];
const recipient = await identityToRecipient(one);

it('reads key files as editors and shells save them', () => {
  const text = `${one}\r\n\r\n# Jörg: ${recipient}\r\nAGE-PLUGIN-YUBIKEY-1QQ\n  ${two} # spare`;
  const marked = `\ufeff${text}`;
  for (const bytes of [Buffer.from(text, 'latin1'), Buffer.from(marked), Buffer.from(marked, 'utf16le')])
    expect(parseIdentities(bytes)).toEqual([one, two]);
});

it.each([
  ['contains no key', ''],
  ['contains no key', `# ${one}`],
  ['contains only a public key', recipient],
  ['contains a mistyped or incomplete key', one.slice(0, -1)],
  ['needs an age plugin', 'AGE-PLUGIN-YUBIKEY-1QQ'],
  ['contains an SSH key', '-----BEGIN OPENSSH PRIVATE KEY-----'],
  ['is not text, or is UTF-16 without a byte order mark', Buffer.from(one, 'utf16le').toString()],
  ['is itself encrypted', 'age-encryption.org/v1\n-> scrypt'],
])('says that a key file %s', (reason, text) => {
  expect(() => parseIdentities(Buffer.from(text))).toThrow(`the key file ${reason}`);
});

it.each([
  ['is a private key', one],
  ['is an SSH key', 'ssh-ed25519 AAAA'],
  ['needs an age plugin', `age1yubikey1${'q'.repeat(59)}`],
  ['is mistyped', recipient.slice(0, -1)],
  ['is not an age public key', 'key.txt'],
])('says that a recipient %s', (reason, text) => {
  expect(recipientProblem(text)).toContain(reason);
});
