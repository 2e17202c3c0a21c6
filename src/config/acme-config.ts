import { isIP } from 'node:net';
import { resolve } from 'node:path';
import { z } from 'zod';
import { ConfigError, type ConfigFile } from './config-file.js';
import { bare, filled, section, trimmed } from './config-values.js';

export type AcmeConfig = {
  /** The host of `url`. */
  readonly name: string;
  /** URL of the CA's ACME directory. */
  readonly directory: string;
  readonly email: string | undefined;
  /** Absolute path of a PEM file with the authority of the directory's own certificate; undefined: those of Node.js. */
  readonly ca: string | undefined;
  readonly httpPort: number;
};

export const letsEncrypt = 'https://acme-v02.api.letsencrypt.org/directory';

const portForm = { error: 'must be a whole number from 1 to 65535' };
const directoryForm = 'must be a URL that starts with https://';

export const acmeSchema = section(
  {
    directory: trimmed.refine(isHttps, { error: directoryForm }).optional().meta({
      description: "URL of the CA's ACME directory",
      fallback: "`HOLDFAST_ACME_DIRECTORY`, or Let's Encrypt",
    }),
    email: z
      .email({ error: 'must be an email address' })
      .optional()
      .describe('contact email address to register with the CA'),
    ca: filled.optional().meta({
      description: 'PEM file with the CA certificate for verifying the ACME server itself',
      fallback: 'the CAs that Node.js trusts',
    }),
    http_port: bare(z.int(portForm).min(1, portForm).max(65_535, portForm))
      .default(80)
      .describe('port for ACME challenges and redirects to HTTPS. Traffic to port 80 must reach it'),
  },
  'must be an object, such as {} or {"email": "…"}',
);

type Settings = {
  readonly acme?: z.infer<typeof acmeSchema> | undefined;
  readonly url?: string | undefined;
  readonly tls?: object | undefined;
  readonly distributed_mode?: boolean | undefined;
  readonly peers?: Readonly<Record<string, string>> | undefined;
  readonly port: number;
  readonly peer_port?: number | undefined;
};

/** Throws ConfigError. */
export function readAcme(
  source: ConfigFile,
  file: Settings,
  env: Readonly<Record<string, string | undefined>>,
): AcmeConfig | undefined {
  const { acme, url = '' } = file;
  if (!acme) return undefined;
  const name = isHttps(url) ? new URL(url).hostname.replace(/\.$/, '') : '';
  if (!isDomainName(name))
    throw source.error(
      ['acme'],
      'needs a "url" with https:// and a domain name, such as https://chat.example.org',
    );
  const peers = file.distributed_mode ? Object.values(file.peers ?? {}) : [];
  // Without `peer_port`, nodes call each other at the clients' gRPC port, where they must get the certificate of `tls`.
  const showsPublic = (peer: string) => !file.tls || peer.toLowerCase().startsWith(`${name}:`);
  if ((file.peer_port ?? file.port) === file.port && peers.some(showsPublic)) {
    throw source.error(
      ['acme'],
      'requires a separate "peer_port" in this cluster, because nodes cannot use public certificates to connect to each other',
    );
  }
  const variable = env.HOLDFAST_ACME_DIRECTORY ?? '';
  const directory = acme.directory ?? (variable === '' ? letsEncrypt : variable);
  if (!isHttps(directory))
    throw new ConfigError(`the environment variable HOLDFAST_ACME_DIRECTORY ${directoryForm}`);
  const ca = acme.ca === undefined ? undefined : resolve(acme.ca);
  return { name, directory, email: acme.email, ca, httpPort: acme.http_port };
}

/** Whether a certificate can be ordered for this host, which is in lower case. */
export function isDomainName(host: string): boolean {
  return isIP(host) === 0 && /^[a-z0-9-]+(\.[a-z0-9-]+)+$/.test(host);
}

function isHttps(text: string): boolean {
  return text.startsWith('https://') && URL.canParse(text);
}
