import { SocketAddress, isIP } from 'node:net';
import { z } from 'zod';
import { parseAddress, type Address } from '../cluster/etcd-supervisor/peers.js';
import { isDomainName } from './acme-config.js';
import type { ConfigFile } from './config-file.js';
import { bare, section, trimmed } from './config-values.js';

export type DnsConfig = {
  /** The host of `url`, in lower case and without a final dot. */
  readonly zone: string;
  /** For UDP and TCP. 0: any free port. */
  readonly port: number;
  /** IP addresses. Undefined: chosen so that a local resolver can keep its own. */
  readonly listen: readonly string[] | undefined;
  /** This node's public IP addresses. Undefined: detected. */
  readonly addresses: readonly string[] | undefined;
  /** Finds the parent zone's servers, for checking the delegation. Undefined: the machine's resolver. */
  readonly resolver?: Address | undefined;
};

/** More would not fit into a small response for five nodes. */
export const maxNodeAddresses = 4;
/** Leaves room for any node's label in a name of 253 characters. */
const maxZoneLength = 189;

const portForm = { error: 'must be a whole number from 0 to 65535' };
const listForm = { error: 'must be a list of IP addresses, such as ["203.0.113.7", "2001:db8::7"]' };

const ipAddress = trimmed
  .refine((text) => isIP(text) !== 0 && !text.includes('%'), {
    error: ({ input }) => `must be an IP address without a port or brackets, not "${String(input)}"`,
    abort: true,
  })
  .transform(
    (address) => new SocketAddress({ address, family: isIP(address) === 6 ? 'ipv6' : 'ipv4' }).address,
  );
const publicAddress = ipAddress.refine(
  (address) => !/^(0\.|::$|::ffff:|2(2[4-9]|[3-5]\d)\.|ff..:|fe[89ab].:)/.test(address),
  { error: ({ input }) => `must be an address that visitors can connect to, not "${String(input)}"` },
);

const resolverAddress = trimmed
  .transform((text) => (isIP(text) === 0 ? parseAddress(text) : { host: text, port: 53 }))
  .refine((address) => isIP(address?.host ?? '') !== 0, {
    error: 'must be an IP address with an optional port, such as "192.0.2.53" or "192.0.2.53:5353"',
  });

const settings = section(
  {
    port: bare(z.int(portForm).min(0, portForm).max(65_535, portForm))
      .default(53)
      .describe('port for DNS, over UDP and TCP. Traffic to port 53 must reach it'),
    listen: z.array(ipAddress, listForm).min(1, listForm).optional().meta({
      description: 'IP addresses to answer DNS on',
      fallback: "the machine's addresses, beside a local resolver",
    }),
    addresses: z
      .array(publicAddress, listForm)
      .min(1, listForm)
      .max(maxNodeAddresses, { error: `must have at most ${maxNodeAddresses} addresses` })
      .optional()
      .meta({
        description: "this node's public IPv4 and IPv6 addresses, at most 4. Set them behind NAT",
        fallback: 'detected',
      }),
    resolver: resolverAddress.optional().meta({
      description:
        'IP address of the resolver for [checking the delegation](dns.md#check-the-delegation), with an optional port',
      fallback: "the machine's resolver",
    }),
  },
  'must be true, false or an object, such as {"addresses": ["203.0.113.7"]}',
);

export const dnsSchema = bare(
  z.preprocess((given) => (given === true ? {} : given === false ? undefined : given), settings.optional()),
);

type Settings = {
  readonly dns?: z.infer<typeof dnsSchema>;
  readonly url?: string | undefined;
  readonly node?: { readonly address: string } | undefined;
  readonly distributed_mode?: boolean | undefined;
  readonly peers?: Readonly<Record<string, string>> | undefined;
};

/** Throws ConfigError. */
export function readDns(source: ConfigFile, file: Settings): DnsConfig | undefined {
  const { dns, url } = file;
  if (!dns) return undefined;
  if (!file.node && file.distributed_mode !== true)
    throw source.error(['dns'], 'needs a cluster. For a single server, remove it and create an A record.');
  const zone = url === undefined ? '' : new URL(url).hostname.replace(/\.$/, '');
  if (!isDomainName(zone) || zone.split('.').some(({ length }) => length > 63))
    throw source.error(['dns'], 'needs a "url" with a domain name, such as https://chat.example.org');
  if (zone.length > maxZoneLength)
    throw source.error(['dns'], `needs a "url" whose host name has at most ${maxZoneLength} characters`);
  for (const link of file.node ? [file.node.address] : Object.values(file.peers ?? {})) {
    if (!isInZone(link.replace(/:\d+$/, ''), zone)) continue;
    throw source.error(
      ['dns'],
      `cannot be used while a node has the address ${link}. The nodes answer DNS for ${zone}, so they could not find each other after a restart. Use an IP address or a name outside of ${zone}.`,
    );
  }
  const distinct = (list?: readonly string[]) => list && [...new Set(list)];
  return {
    zone,
    port: dns.port,
    listen: distinct(dns.listen),
    addresses: distinct(dns.addresses),
    resolver: dns.resolver,
  };
}

/** Whether the host is the zone's name or a name below it. */
export function isInZone(host: string, zone: string): boolean {
  return `.${host.toLowerCase().replace(/\.$/, '')}`.endsWith(`.${zone}`);
}
