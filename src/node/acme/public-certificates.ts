import { X509Certificate, createPublicKey } from 'node:crypto';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createSecureContext, type SecureContext } from 'node:tls';
import type { Logger } from 'pino';
import { isWildcard, namesOf, type IssuedCertificate } from '../../adapters/acme/certificate-authority.js';
import { replaceFile } from '../../platform/folder/replace-file.js';
import type { ServerCertificate, ServerCertificates } from '../../transport/network/tls-server.js';
import type { Validity } from './renewal-schedule.js';

export type PublicCertificate = IssuedCertificate & Validity & { readonly context: SecureContext };

export type PublicCertificatesOptions = {
  /** The host of `url`. */
  readonly sharedName: string;
  readonly names: readonly string[];
  /** Of the cache, which has one PEM file for each name: the key, then the chain. */
  readonly folder: string;
  /** Those of `tls`, for all other names. */
  readonly own: ServerCertificates | undefined;
  readonly logger: Logger;
};

/** Throws if the certificate does not fit the name or the key. */
export function parseCertificate(name: string, { chain, key }: IssuedCertificate): PublicCertificate {
  const leaf = new X509Certificate(chain);
  if (namesOf(name).some((one) => leaf.checkHost(one.replace('*', 'any')) === undefined))
    throw new Error(`the certificate is not for ${name}`);
  const context = createSecureContext({ cert: chain, key });
  return { chain, key, context, from: Date.parse(leaf.validFrom), until: Date.parse(leaf.validTo) };
}

/** The certificates that the client ports show. They are cached on disk, for a start without a majority. */
export class PublicCertificates implements ServerCertificates {
  private readonly listeners = new Set<(certificate: ServerCertificate) => void>();
  /** Names whose file is out of date. */
  private readonly uncached = new Set<string>();

  private constructor(
    private readonly options: PublicCertificatesOptions,
    private readonly byName: Map<string, PublicCertificate>,
    private fallback: IssuedCertificate,
  ) {}

  static async open(options: PublicCertificatesOptions): Promise<PublicCertificates> {
    const { names, sharedName, folder, logger } = options;
    const byName = new Map<string, PublicCertificate>();
    for (const name of names) {
      try {
        const pem = await readFile(fileOf(folder, name), 'utf8');
        const start = pem.indexOf('-----BEGIN CERTIFICATE-----');
        byName.set(name, parseCertificate(name, { key: pem.slice(0, start), chain: pem.slice(start) }));
      } catch (err) {
        if ((err as NodeJS.ErrnoException).code !== 'ENOENT')
          logger.warn(
            { err, domain: name },
            'the cached certificate cannot be used, but the database has a copy',
          );
      }
    }
    const shown =
      choose(byName, sharedName) ?? (await placeholder(names.filter((name) => !isWildcard(name))));
    return new PublicCertificates(options, byName, shown);
  }

  get current(): ServerCertificate {
    const { chain, key } = this.fallback;
    return this.options.own?.current ?? { cert: Buffer.from(chain), key: Buffer.from(key), ca: undefined };
  }

  onChange(listener: (certificate: ServerCertificate) => void): void {
    if (this.options.own) this.options.own.onChange(listener);
    else this.listeners.add(listener);
  }

  contextFor(serverName: string): SecureContext | undefined {
    return this.shownFor(serverName.toLowerCase())?.context;
  }

  shownFor(host: string): PublicCertificate | undefined {
    return choose(this.byName, host);
  }

  /** The certificate that was ordered under this name. */
  get(name: string): PublicCertificate | undefined {
    return this.byName.get(name);
  }

  /** New connections get this certificate. Cheap if they do already. */
  async install(name: string, issued: IssuedCertificate): Promise<void> {
    const { sharedName, folder, logger } = this.options;
    const isNew = this.get(name)?.chain !== issued.chain;
    if (!isNew && !this.uncached.has(name)) return;
    if (isNew) {
      const certificate = parseCertificate(name, issued);
      this.byName.set(name, certificate);
      if (certificate === this.shownFor(sharedName)) {
        this.fallback = certificate;
        for (const listener of this.listeners) listener(this.current);
      }
      logger.info({ domain: name, until: new Date(certificate.until) }, 'a new public certificate is in use');
    }
    try {
      await mkdir(folder, { recursive: true, mode: 0o700 });
      await replaceFile(fileOf(folder, name), issued.key + issued.chain);
      this.uncached.delete(name);
    } catch (err) {
      this.uncached.add(name);
      if (isNew) logger.warn({ err, domain: name }, 'could not cache the certificate on disk yet');
    }
  }
}

/** Of the certificates that cover the host, the newest that has not expired. */
function choose(byName: ReadonlyMap<string, PublicCertificate>, host: string): PublicCertificate | undefined {
  const covering = [host, `*.${host}`, host.replace(/^[^.]+/, '*')]
    .flatMap((name) => byName.get(name) ?? [])
    .sort((a, b) => b.from - a.from);
  return covering.find(({ until }) => until > Date.now()) ?? covering[0];
}

function fileOf(folder: string, name: string): string {
  return join(folder, `${name.replace('*', '_')}.pem`);
}

/** Lets the ports open before the CA has issued anything. It is self-signed, by which `doctor` knows it. */
async function placeholder(names: readonly string[]): Promise<IssuedCertificate> {
  const { certifyKey, makeAuthority } = await import('../../cluster/certs/certificate-maker.js');
  const lifetime = { from: new Date(), days: 365 };
  const commonName = 'Holdfast has no public certificate yet';
  const own = await makeAuthority(commonName, lifetime);
  const chain = await certifyKey(own, { commonName, names, publicKey: createPublicKey(own.key) }, lifetime);
  return { chain, key: own.key };
}
