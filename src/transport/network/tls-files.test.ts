import { generateKeyPairSync } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { makeCertificate, readCertificate } from '../../../test/testkit/server/certificates.js';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { ConfigError } from '../../config/config.js';
import { advertisedName, readTlsFiles } from './tls-files.js';

async function fileWith(content: string): Promise<string> {
  const path = join(await temporaryFolder(), 'file.pem');
  await writeFile(path, content);
  return path;
}

describe('readTlsFiles', () => {
  it('reads what fits together, with and without an authority', async () => {
    const files = await makeCertificate();
    const read = await readTlsFiles(files);
    expect(read).toMatchObject(await readCertificate(files));
    expect(read.until.getTime()).toBeGreaterThan(Date.now());
    expect((await readTlsFiles({ ...files, ca: undefined })).ca).toBeUndefined();
  });

  it('takes an authority among several', async () => {
    const [files, other] = [await makeCertificate(), await readCertificate(await makeCertificate())];
    const { ca } = await readCertificate(files);
    const both = await fileWith(`${other.ca.toString()}${ca.toString()}`);
    expect((await readTlsFiles({ ...files, ca: both })).ca?.toString()).toContain(ca.toString());
  });

  it('refuses in one line what does not', async () => {
    const [files, other] = [await makeCertificate(), await makeCertificate()];
    const locked = generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({
      type: 'pkcs8',
      format: 'pem',
      cipher: 'aes-256-cbc',
      passphrase: 'secret',
    });
    const garbage = await fileWith('-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n');
    const cases: [object, string][] = [
      [{ cert: '/no/such/file' }, 'tls.cert: /no/such/file cannot be read'],
      [{ cert: files.key }, `tls.cert: ${files.key} is not a certificate in PEM format`],
      [{ cert: garbage }, `tls.cert: ${garbage} is not a certificate in PEM format`],
      [{ key: files.cert }, `tls.key: ${files.cert} is not a private key in PEM format`],
      [{ key: await fileWith(locked.toString()) }, 'is protected by a passphrase'],
      [{ key: other.key }, `tls.key: ${other.key} does not match the certificate ${files.cert}`],
      [{ ca: garbage }, `tls.ca: ${garbage} is not a certificate in PEM format`],
      [{ ca: other.ca }, `tls.cert: ${files.cert} is not signed by any CA in ${other.ca}`],
    ];
    for (const [wrong, expected] of cases) {
      const reading = readTlsFiles({ ...files, ...wrong });
      await expect(reading).rejects.toThrow(ConfigError);
      await expect(reading).rejects.toThrow(expected);
      await expect(reading).rejects.not.toThrow('\n');
    }
  });
});

it.each([
  ['beta.example', 'beta.example'],
  ['BETA.example', 'beta.example'],
  ['vm', 'node.test'],
])('calls a machine with the name %s by a name of its certificate', async (preferred, expected) => {
  const material = await readTlsFiles(await makeCertificate('beta.example', '10.0.0.1'));
  expect(advertisedName(material, preferred)).toBe(expected);
});

it("prefers the machine's full name to the public URL's, and to no other", async () => {
  const names = ['chat.example', 'beta2.example', 'beta.example'];
  const material = { ...(await readTlsFiles(await makeCertificate())), names };
  expect(advertisedName(material, 'beta', 'https://chat.example')).toBe('beta.example');
  expect(advertisedName(material, 'vm', 'https://chat.example')).toBe('chat.example');
  expect(advertisedName(material, 'beta')).toBe('chat.example');
});

it('calls a machine by its own name when the certificate has none for others', async () => {
  const material = await readTlsFiles(await makeCertificate());
  const own = { ...material, names: ['*.example', 'localhost', '127.0.0.1', '0:0:0:0:0:0:0:1'] };
  expect(advertisedName(own, 'vm')).toBe('vm');
});

it.each([
  [['chat.example', '10.0.0.2'], '10.0.0.2', '10.0.0.2'],
  [['chat.example', 'beta.test'], 'beta.test', 'beta.test'],
  [['alpha.example', 'beta.example'], 'beta.example', 'beta.example'],
  [[], 'beta.example', 'beta.example'],
  [['chat.example'], '10.0.0.2', 'chat.example'],
  [['beta.example', '10.0.0.2'], '10.0.0.2', 'beta.example'],
])('with a certificate for %j, calls the node at %s "%s"', async (names, address, expected) => {
  const files = await readTlsFiles(await makeCertificate(...names));
  expect(advertisedName({ ...files, names }, 'vm', 'https://chat.example', address)).toBe(expected);
});
