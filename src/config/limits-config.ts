import { isIP } from 'node:net';
import { z } from 'zod';
import type { LimitsConfig } from '../rpc/limits/request-limits.js';
import { bare, section } from './config-values.js';

const countForm = { error: 'must be a whole number of at least 1, or false' };
const count = z.int(countForm).min(1, countForm);
const rate = section(
  { burst: bare(count), per_minute: bare(count) },
  'must be {"burst": 100, "per_minute": 60}, or false',
);

const rateOr = (burst: number, perMinute: number) =>
  bare(z.union([rate, z.literal(false)]))
    .default({ burst, per_minute: perMinute })
    .transform((given) => (given ? { burst: given.burst, perMinute: given.per_minute } : undefined));
const countOr = (most: number) =>
  bare(z.union([count, z.literal(false)]))
    .default(most)
    .transform((given) => (given === false ? undefined : given));

export const limitsSchema = section(
  {
    account_creations: rateOr(100, 10).describe('new accounts per IP address (per /64 network for IPv6)'),
    failed_logins: rateOr(100, 10).describe('failed sign-ins per IP address'),
    calls: rateOr(1_000, 12_000).describe('API requests per session'),
    sends: rateOr(500, 6_000).describe('messages per session'),
    sent_bytes: rateOr(32 * 1_024 * 1_024, 2 * 1_024 * 1_024).describe('bytes of message text per account'),
    group_additions: rateOr(2_000, 600).describe(
      'people that one account adds to channels, including adding itself',
    ),
    session_streams: countOr(50).describe(
      'open subscriptions per session. Each account is also limited to 100 per node',
    ),
    streams: countOr(10_000).describe('open subscriptions per node'),
    address_connections: countOr(1_000).describe(
      'connections per IP address, across both ports. Trusted proxies are exempt',
    ),
    connections: countOr(10_000).describe('connections per node'),
    overload_delay_ms: countOr(200).describe(
      'a node starts to [shed load](sizing.md#past-the-limit) when most requests are delayed by this long',
    ),
    slow_reader_seconds: bare(
      z
        .number({ error: 'must be a number of seconds' })
        .min(1, { error: 'must be at least 1' })
        .max(3_600, { error: 'must be at most 3600' }),
    )
      .default(30)
      .describe('disconnect a subscriber that has stopped reading for this long'),
  },
  'must be a JSON object',
).transform((given): LimitsConfig => ({
  accountCreations: given.account_creations,
  failedLogins: given.failed_logins,
  calls: given.calls,
  sends: given.sends,
  sentBytes: given.sent_bytes,
  groupAdditions: given.group_additions,
  sessionStreams: given.session_streams,
  streams: given.streams,
  addressConnections: given.address_connections,
  connections: given.connections,
  overloadDelay: given.overload_delay_ms,
  slowReader: given.slow_reader_seconds * 1_000,
}));

/** The limits of an empty configuration. */
export const defaultLimits: LimitsConfig = limitsSchema.parse({}, { jitless: true });

const proxyForm = 'must be an address or a network, such as 10.0.0.7 or 10.0.0.0/8';

/** Addresses and networks (CIDR). */
export const proxiesSchema = z.array(z.string({ error: proxyForm }).refine(isNetwork, { error: proxyForm }), {
  error: 'must be a list of addresses',
});

export function isNetwork(text: string): boolean {
  const [address = '', bits, ...rest] = text.split('/');
  const version = isIP(address);
  if (version === 0 || rest.length > 0) return false;
  if (bits === undefined) return true;
  return /^\d{1,3}$/.test(bits) && Number(bits) <= (version === 4 ? 32 : 128);
}
