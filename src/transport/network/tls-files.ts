import { X509Certificate, createPrivateKey, type KeyObject } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { isIP } from 'node:net';
import { createSecureContext } from 'node:tls';
import { errorMessage } from '../../platform/text/error-message.js';
import { whyUnreadable } from '../../platform/text/why-unreadable.js';
import { ConfigError, type TlsConfig } from '../../config/config.js';
import { isLoopback } from './bind-address.js';

/** The contents of the files of `tls`, which have been checked to match. */
export type TlsMaterial = {
  /** The certificate and its chain up to the authority, as PEM. */
  readonly cert: Buffer;
  readonly key: Buffer;
  /** The authorities that the nodes of a cluster trust; undefined if none are configured. */
  readonly ca: Buffer | undefined;
  readonly until: Date;
  /** Host names and IP addresses of the certificate. */
  readonly names: readonly string[];
};

const clientUsage = '1.3.6.1.5.5.7.3.2';

/**
 * Reads the files and checks that they match: the key belongs to the certificate, and if there is a `ca`, it has signed
 * the certificate. For a cluster, the certificate must also be valid for clients, because the nodes call each other.
 * Does not check the expiry date. Throws ConfigError.
 */
export async function readTlsFiles({ cert, key, ca }: TlsConfig, section = 'tls'): Promise<TlsMaterial> {
  // Read one after the other, so that the first wrong file is always the one reported.
  const certBytes = await read(`${section}.cert`, cert);
  const keyBytes = await read(`${section}.key`, key);
  const caBytes = ca === undefined ? undefined : await read(`${section}.ca`, ca);
  const chain = parse(`${section}.cert`, cert, certBytes);
  const [own] = chain as [X509Certificate];
  if (!own.checkPrivateKey(privateKey(`${section}.key`, key, keyBytes))) {
    throw new ConfigError(`${section}.key: ${key} does not match the certificate ${cert}`);
  }
  try {
    createSecureContext({ cert: certBytes, key: keyBytes });
  } catch (cause) {
    throw new ConfigError(`${section}.cert: ${cert} cannot be used: ${errorMessage(cause)}`, { cause });
  }
  if (ca !== undefined && caBytes) {
    const authorities = parse(`${section}.ca`, ca, caBytes);
    const signed = chain.some((one) => authorities.some((authority) => isIssuer(authority, one)));
    if (!signed) throw new ConfigError(`${section}.cert: ${cert} is not signed by any CA in ${ca}`);
    // Certificates without this list are valid for every use, although the type says that the list always exists.
    const uses = own.keyUsage as readonly string[] | undefined;
    if (uses && !uses.includes(clientUsage)) {
      throw new ConfigError(
        `${section}.cert: ${cert} is only valid for server authentication. Cluster nodes need a certificate that is also valid for client authentication.`,
      );
    }
  }
  return { cert: certBytes, key: keyBytes, ca: caBytes, until: new Date(own.validTo), names: namesOf(own) };
}

/** Reads a PEM file with certificates. `key`: of the path in the configuration. Throws ConfigError. */
export async function readAuthorities(key: string, path: string): Promise<Buffer> {
  const bytes = await read(key, path);
  parse(key, path, bytes);
  return bytes;
}

/**
 * A name of the certificate that other machines can use: the preferred one if the certificate has it. `address`: the host
 * of the node's Raft address. It may be private, so it replaces only a name that other nodes may have too.
 */
export function advertisedName(
  { names, cert }: TlsMaterial,
  preferred: string,
  publicUrl?: string,
  address?: string,
): string {
  const same = names.find((name) => name.toLowerCase() === preferred.toLowerCase());
  const others = names.filter((name) => !name.startsWith('*') && name !== 'localhost' && !isLoopback(name));
  // Clients cannot fail over between nodes that all go by the public URL's name.
  const isShared = publicUrl !== undefined && others[0]?.toLowerCase() === new URL(publicUrl).hostname;
  const full = others.find(
    (name) => isShared && name.toLowerCase().startsWith(`${preferred.toLowerCase()}.`),
  );
  const [first] = others;
  const isSibling =
    address !== undefined && isIP(address) === 0 && domainOf(address) === domainOf(first ?? '');
  const own = address !== undefined && (isShared || isSibling) && covers(cert, address) ? address : undefined;
  return same ?? own ?? full ?? first ?? address ?? preferred;
}

function domainOf(name: string): string {
  return name.toLowerCase().replace(/^[^.]*/, '');
}

function covers(cert: TlsMaterial['cert'], host: string): boolean {
  const certificate = new X509Certificate(cert);
  return (isIP(host) === 0 ? certificate.checkHost(host) : certificate.checkIP(host)) !== undefined;
}

function namesOf({ subjectAltName = '' }: X509Certificate): string[] {
  // Node.js puts ambiguous names in quotes. They are ignored.
  return [...subjectAltName.matchAll(/(?:^|, )(?:DNS|IP Address):([^",]+)/g)].map(([, name = '']) => name);
}

async function read(name: string, path: string): Promise<Buffer> {
  try {
    return await readFile(path);
  } catch (cause) {
    throw new ConfigError(`${name}: ${path} cannot be read: ${whyUnreadable(cause)}`, { cause });
  }
}

/** All certificates of a PEM file. Throws if one is malformed. */
export function parseCertificates(bytes: Buffer): X509Certificate[] {
  const blocks = bytes.toString().match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  return blocks.map((block) => new X509Certificate(block));
}

/** Returns at least one certificate. */
function parse(name: string, path: string, bytes: Buffer): X509Certificate[] {
  try {
    const certificates = parseCertificates(bytes);
    if (certificates.length > 0) return certificates;
  } catch {
    // Reported below as a missing certificate.
  }
  throw new ConfigError(`${name}: ${path} is not a certificate in PEM format`);
}

function privateKey(name: string, path: string, bytes: Buffer): KeyObject {
  try {
    return createPrivateKey(bytes);
  } catch (cause) {
    const locked = /^(-----BEGIN|Proc-Type:).*ENCRYPTED/m.test(bytes.toString());
    const reason = locked
      ? 'is protected by a passphrase. Use a key without a passphrase.'
      : 'is not a private key in PEM format';
    throw new ConfigError(`${name}: ${path} ${reason}`, { cause });
  }
}

function isIssuer(authority: X509Certificate, one: X509Certificate): boolean {
  return one.checkIssued(authority) && one.verify(authority.publicKey);
}
