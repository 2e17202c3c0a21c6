import { z } from 'zod';
import { ConfigError, type ConfigFile } from './config-file.js';

const namePattern = /^[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]{0,62}$/u;
const nameForm = "must be a name of up to 63 letters, digits, '.', '_' and '-'";
const form = { error: 'must be a site name, or one name per node, as in {"node1": "berlin", …}' };

export const siteSchema = z.union([z.string(form), z.record(z.string(), z.unknown())]);

/**
 * The sites by node id, as far as the file and HOLDFAST_SITE name them; undefined if they name none. Throws
 * ConfigError.
 */
export function readSites(
  source: ConfigFile,
  site: z.infer<typeof siteSchema> | undefined,
  env: Readonly<Record<string, string | undefined>>,
  { nodeId, peers }: { readonly nodeId: string; readonly peers: Readonly<Record<string, string>> },
): ReadonlyMap<string, string> | undefined {
  const sites = new Map<string, string>();
  const ids = Object.keys(peers);
  for (const [id, name] of Object.entries(typeof site === 'string' ? { [nodeId]: site } : (site ?? {}))) {
    const path = typeof site === 'string' ? ['site'] : ['site', id];
    if (!ids.includes(id)) throw source.error(path, `is not one of the peers (${ids.join(', ')})`);
    if (typeof name !== 'string' || !namePattern.test(name)) throw source.error(path, nameForm);
    sites.set(id, name);
  }
  const own = env.HOLDFAST_SITE ?? '';
  if (own !== '') {
    if (!namePattern.test(own)) throw new ConfigError(`the environment variable HOLDFAST_SITE ${nameForm}`);
    sites.set(nodeId, own);
  }
  return sites.size > 0 ? sites : undefined;
}
