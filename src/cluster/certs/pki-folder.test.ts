import { X509Certificate } from 'node:crypto';
import { mkdtemp, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { isIssuedBy, makeClusterAuthority } from './node-certificate.js';
import { PkiFolder } from './pki-folder.js';

const node = { nodeId: 'alpha', host: 'alpha.example' };

async function initIn(year: number): Promise<PkiFolder> {
  const path = await mkdtemp(join(tmpdir(), 'holdfast-pki-'));
  onTestFinished(() => rm(path, { recursive: true }));
  const folder = new PkiFolder(join(path, 'alpha'));
  await folder.init(node, Date.UTC(year, 5));
  return folder;
}

function yearsOf(pem = ''): number[] {
  const { validFrom, validTo } = new X509Certificate(pem);
  return [validFrom, validTo].map((date) => new Date(date).getUTCFullYear());
}

it('finishes an interrupted init with the same keys, in private files', async () => {
  const folder = await initIn(2030);
  const before = [await folder.ensureKey(), await folder.readTrusted()];
  await rm(folder.files.cert);
  await writeFile(`${folder.files.cert}.part`, '-----BEG');
  await folder.init(node);
  expect([await folder.ensureKey(), await folder.readTrusted()]).toEqual(before);
  expect(isIssuedBy((await folder.readCertificate()) ?? '', await folder.readTrusted())).toBe(true);
  for (const name of await readdir(folder.path))
    expect((await stat(join(folder.path, name))).mode & 0o077).toBe(0);
});

it.each([1970, 2090])('recovers from a clock that showed %i at init', async (year) => {
  const folder = await initIn(year);
  await folder.renew(node, Date.UTC(2030, 5));
  expect(yearsOf(await folder.readTrusted())).toEqual([1970, 9999]);
  expect(yearsOf(await folder.readCertificate())).toEqual([1970, Math.max(year, 2030) + 2]);
});

it('renews after a year, and only with the authority that has issued the certificate', async () => {
  const folder = await initIn(2030);
  expect(await folder.renew(node, Date.UTC(2031, 4))).toBe(false);
  expect(await folder.renew(node, Date.UTC(2031, 6))).toBe(true);
  await folder.writeAuthority(await makeClusterAuthority());
  expect(await folder.renew(node, Date.UTC(2040, 0))).toBe(false);
});

it("refuses another node's certificate", async () => {
  const [own, other] = [await initIn(2030), await initIn(2030)];
  await expect(own.writeCertificate((await other.readCertificate()) ?? '')).rejects.toThrow(
    'does not match the key',
  );
});
