import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import type { z } from 'zod';
import { isPublicContact } from '../adapters/push/contact.js';
import { flag, section, trimmed } from './config-values.js';
import { proxiesSchema } from './limits-config.js';

export type PushConfig = {
  /** `mailto:` or `https:` URL, for the operators of push services. */
  readonly contact: string;
  /** Addresses and networks that are not public but may be called. */
  readonly allowed: readonly string[];
};

export const pushSchema = section(
  {
    enabled: flag.default(true).describe('send push notifications'),
    contact: trimmed
      .refine((text) => /^(mailto:[^@\s]+@[^@\s]+|https:\/\/[^\s]+)$/.test(text), {
        error: 'must be mailto:NAME@DOMAIN or an https URL',
      })
      .optional()
      .meta({
        description:
          'how push services can contact you: `mailto:NAME@DOMAIN` or an `https` URL. Apple only accepts real addresses',
        fallback: 'see below',
      }),
    allowed_addresses: proxiesSchema
      .default([])
      .describe(
        'private addresses or networks that the server may send push notifications to, even without TLS',
      ),
  },
  'must be a JSON object',
);

/** The settings that can name a domain of the operator. */
type ContactSources = {
  readonly url?: string | undefined;
  readonly host: string;
  readonly web_addresses: readonly string[];
  readonly server_addresses: readonly string[];
  readonly peers?: Readonly<Record<string, string>> | undefined;
  readonly tls?: { readonly cert: string } | undefined;
  readonly mail?: { readonly from: string; readonly page?: string | undefined } | undefined;
};

/** Undefined: no notifications are sent to devices. */
export function readPush(
  { enabled, contact, allowed_addresses: allowed }: z.infer<typeof pushSchema>,
  sources: ContactSources,
): PushConfig | undefined {
  return enabled ? { contact: contact ?? deriveContact(sources), allowed } : undefined;
}

/** Without a public domain, a contact that push services other than Apple's accept. */
function deriveContact({
  url,
  host,
  web_addresses: announced,
  server_addresses: servers,
  peers = {},
  tls,
  mail,
}: ContactSources): string {
  const pages = url === undefined ? announced : [url, ...announced];
  const securePages = pages.filter((page) => page.startsWith('https:'));
  const candidates = [
    ...securePages,
    ...[...pages, mail?.page ?? '', ...(tls ? certifiedNames(tls.cert) : [])].map(siteOf),
    ...(mail ? [`mailto:${/<([^<>]+)>$/.exec(mail.from)?.[1]?.trim() ?? mail.from}`] : []),
    ...[...servers, host, ...Object.values(peers), hostname()].map(siteOf),
  ];
  return candidates.find(isPublicContact) ?? securePages[0] ?? `https://${hostname()}`;
}

/** `address`: HOST, HOST:PORT or a URL without a path. */
function siteOf(address: string): string {
  return `https://${address.replace(/^https?:\/\//, '').replace(/(:\d+)?\/?$/, '')}`;
}

function certifiedNames(path: string): readonly string[] {
  try {
    const { subjectAltName = '' } = new X509Certificate(readFileSync(path));
    return subjectAltName.split(', ').flatMap((name) => /^DNS:(?:\*\.)?(.+)$/.exec(name)?.[1] ?? []);
  } catch {
    // The server reports a bad certificate when it loads the file.
    return [];
  }
}
