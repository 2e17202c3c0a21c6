import { z } from 'zod';
import type { CallOptions } from '../features/messaging/calls/calls.js';
import type { ConfigFile } from './config-file.js';
import { filled, flag, section, trimmed } from './config-values.js';
import { findSecret } from './secret-file.js';

const secretVariable = 'HOLDFAST_TURN_SECRET';

/** Browsers refuse all servers if the URL of one is malformed (RFC 7064, RFC 7065). */
function urls(scheme: 'stun' | 'turn') {
  const transport = scheme === 'turn' ? String.raw`(\?transport=(udp|tcp))?` : '';
  const form = new RegExp(String.raw`^${scheme}s?:([\w.-]+|\[[\da-fA-F:.]+\])(:\d{1,5})?${transport}$`);
  const url = trimmed.regex(form, { error: `must be a URL such as ${scheme}:HOST:3478` });
  return z.array(url, { error: 'must be a list of URLs' }).default([]);
}

export const callsSchema = section(
  {
    enabled: flag.default(true).describe('allow calls'),
    stun: urls('stun').describe('STUN servers, which tell a device its public address'),
    turn: urls('turn').describe(
      'TURN servers, which relay audio and video when devices cannot connect directly',
    ),
    turn_secret: filled
      .optional()
      .describe(
        "the TURN servers' shared secret (in coturn: `use-auth-secret` and `static-auth-secret`). Variable: `HOLDFAST_TURN_SECRET`",
      ),
    turn_secret_file: filled.optional(),
    relay_only: flag
      .default(false)
      .describe("relay every call, so that participants cannot see each other's IP addresses"),
  },
  'must be a JSON object',
);

/** Throws ConfigError. */
export function readCalls(
  source: ConfigFile,
  { enabled, stun, turn, relay_only: only, ...given }: z.infer<typeof callsSchema>,
  env: Readonly<Record<string, string | undefined>>,
): CallOptions {
  if (turn.length === 0) {
    if (only) throw source.error(['calls', 'relay_only'], 'requires at least one server in "turn"');
    return { enabled, stun };
  }
  const secret = findSecret(source, {
    environment: env[secretVariable],
    written: given.turn_secret,
    path: given.turn_secret_file,
    at: ['calls', 'turn_secret_file'],
  });
  if (secret === undefined) {
    const places = `in a file named by turn_secret_file, or in the environment variable ${secretVariable}`;
    throw source.error(['calls', 'turn_secret'], `is missing. Set it here, ${places}.`);
  }
  return { enabled, stun, turn: { urls: turn, secret, only } };
}
