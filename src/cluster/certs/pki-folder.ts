import { X509Certificate, createPrivateKey, createPublicKey, generateKeyPairSync } from 'node:crypto';
import { mkdir, readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { replaceFile } from '../../platform/folder/replace-file.js';
import { syncFolder } from '../../platform/folder/sync-folder.js';
import type { Credentials } from './certificate-maker.js';
import {
  isIssuedBy,
  isRenewalDue,
  makeClusterAuthority,
  namesHost,
  signNodeKey,
  type NodeSubject,
} from './node-certificate.js';
import { isTrusted } from './node-credentials.js';
import { pkiFiles } from './pki-files.js';

type NodeName = Omit<NodeSubject, 'publicKey'>;

/** Each has an authority's certificate and key. */
const authorityFiles = {
  /** etcd has it too, but does not respond while the node's certificate is expired. */
  current: 'authority.key',
  /** Only on the node that coordinates a rotation. */
  next: 'next-authority.key',
} as const;

/**
 * The folder `pki` of a managed node. Its key never changes, so each later change replaces one file, and the files fit
 * together after any crash. Methods throw the errors of the file system.
 */
export class PkiFolder {
  readonly path: string;
  /** The node's certificate and key, and the authorities that it trusts. */
  readonly files: { readonly cert: string; readonly key: string; readonly ca: string };

  /** `nodeFolder`: SERVER_DATA/ID. */
  constructor(nodeFolder: string) {
    this.files = pkiFiles(nodeFolder);
    this.path = dirname(this.files.key);
  }

  /** Creates the authority of a new cluster and the files of its first node. Keeps what exists. */
  async init(node: NodeName, now = Date.now()): Promise<void> {
    if ((await this.readCertificate()) !== undefined) return;
    const publicKey = await this.ensureKey();
    const authority = (await this.readAuthority()) ?? (await makeClusterAuthority());
    await this.writeAuthority(authority);
    await this.install(await signNodeKey(authority, { ...node, publicKey }, now), authority.certificate);
  }

  /** Creates the node's key unless it exists. Returns the public key as PEM. */
  async ensureKey(): Promise<string> {
    let key = await readIfPresent(this.files.key);
    if (key === undefined) {
      const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
      key = privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
      await mkdir(this.path, { recursive: true, mode: 0o700 });
      await syncFolder(dirname(this.path));
      await replaceFile(this.files.key, key);
    }
    return createPublicKey(key).export({ type: 'spki', format: 'pem' }).toString();
  }

  /** Stores what a new node gets from its cluster. The certificate comes last, and shows that the folder is complete. */
  async install(certificate: string, trusted: string): Promise<void> {
    await this.writeTrusted(trusted);
    await this.writeCertificate(certificate);
  }

  /** Changes the certificate, if one is given, and the authorities, in an order that keeps the certificate trusted. */
  async adopt(credentials: {
    readonly certificate: string | undefined;
    readonly trusted: string;
  }): Promise<void> {
    const before = (await this.readCertificate()) ?? '';
    const { certificate = before, trusted } = credentials;
    if (!isTrusted(certificate, trusted))
      throw new Error('the certificate was not issued by any of the new CAs');
    const current = await this.readTrusted();
    if (!isTrusted(certificate, current)) await this.writeTrusted(current + trusted);
    await this.writeCertificate(certificate);
    await this.writeTrusted(trusted);
  }

  /** Renews the certificate if that is due or the host is new, and its issuer's key is here. Returns whether it has. */
  async renew(node: NodeName, now: number): Promise<boolean> {
    const certificate = await this.readCertificate();
    if (certificate === undefined || (!isRenewalDue(certificate, now) && namesHost(certificate, node.host)))
      return false;
    const authority = await this.readAuthority();
    if (!authority || !isIssuedBy(certificate, authority.certificate)) return false;
    const publicKey = createPublicKey(certificate).export({ type: 'spki', format: 'pem' }).toString();
    await this.writeCertificate(await signNodeKey(authority, { ...node, publicKey }, now));
    return true;
  }

  async readCertificate(): Promise<string | undefined> {
    return readIfPresent(this.files.cert);
  }

  /** Throws if the certificate is for another key. */
  async writeCertificate(certificate: string): Promise<void> {
    if (!new X509Certificate(certificate).checkPrivateKey(createPrivateKey(await readFile(this.files.key))))
      throw new Error(`the new certificate does not match the key ${this.files.key}`);
    await update(this.files.cert, certificate);
  }

  async readTrusted(): Promise<string> {
    return readFile(this.files.ca, 'utf8');
  }

  async writeTrusted(certificates: string): Promise<void> {
    await update(this.files.ca, certificates);
  }

  async readAuthority(which: keyof typeof authorityFiles = 'current'): Promise<Credentials | undefined> {
    const text = (await readIfPresent(join(this.path, authorityFiles[which]))) ?? '';
    const keyStart = text.indexOf('-----BEGIN PRIVATE KEY-----');
    return keyStart > 0 ? { certificate: text.slice(0, keyStart), key: text.slice(keyStart) } : undefined;
  }

  async writeAuthority(
    { certificate, key }: Credentials,
    which: keyof typeof authorityFiles = 'current',
  ): Promise<void> {
    await update(join(this.path, authorityFiles[which]), certificate + key);
  }

  async removeNextAuthority(): Promise<void> {
    await rm(join(this.path, authorityFiles.next), { force: true });
  }

  async removeAuthorities(): Promise<void> {
    for (const name of Object.values(authorityFiles)) await rm(join(this.path, name), { force: true });
  }
}

async function update(path: string, text: string): Promise<void> {
  if ((await readIfPresent(path)) !== text) await replaceFile(path, text);
}

async function readIfPresent(path: string): Promise<string | undefined> {
  try {
    return await readFile(path, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}
