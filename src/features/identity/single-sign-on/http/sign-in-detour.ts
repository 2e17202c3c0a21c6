import { createHash } from 'node:crypto';
import { policySources } from '../../../../rpc/http/content-security-policy.js';
import { escapeHtml, type PageScript } from '../../../../rpc/http/plain-page.js';

/** In the query: how often the browser has gone on to another node. */
export const detourParameter = 'holdfast_detour';
const maxDetours = 3;

const script = `
const targets = JSON.parse(document.currentScript.dataset.targets);
const probe = async (target) => {
  const url = new URL('/readyz', new URL(target, location.href));
  if (!(await fetch(url, { signal: AbortSignal.timeout(3000) })).ok) throw new Error('not ready');
  return target;
};
const look = () => Promise.any(targets.map(probe)).then((target) => location.replace(target), () => setTimeout(look, 2000));
look();
`;
const scriptHash = createHash('sha256').update(script).digest('base64');

/**
 * A script that repeats a request at the same address or one of `servers`, once that is ready. A node that is cut off
 * cannot redirect, because only the browser can tell which nodes are alive. Undefined after too many detours.
 */
export function signInDetour(
  path: string,
  query: string,
  servers: readonly string[],
): PageScript | undefined {
  const fields = new URLSearchParams(query);
  const count = Number(fields.get(detourParameter));
  if (!(count >= 0 && count < maxDetours)) return undefined;
  fields.set(detourParameter, String(count + 1));
  const targets = ['', ...servers].map(
    (server) => `${server.replace(/\/$/, '')}${path}?${fields.toString()}`,
  );
  return {
    html: `<script data-targets="${escapeHtml(JSON.stringify(targets))}">${script}</script>`,
    policy: `script-src 'sha256-${scriptHash}'; connect-src ${["'self'", ...policySources(servers)].join(' ')}`,
  };
}
