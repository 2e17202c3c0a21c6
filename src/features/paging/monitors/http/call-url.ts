import { heartbeatPath } from '../../../../model/content/monitors.js';
import type { Reply } from '../../../../rpc/http/replies.js';
import type { HeartbeatCall } from '../heartbeat-rules.js';

/** `exitCode` 0: unknown. `message`: Uptime Kuma's `msg`. */
export type CallUrl = {
  readonly token: string;
  readonly kind: HeartbeatCall['kind'];
  readonly exitCode: number;
  readonly message: string;
};

const suffixes = new Map<string, HeartbeatCall['kind']>([
  ['', 'alive'],
  ['fail', 'failed'],
  ['start', 'started'],
  ['log', 'ignored'],
]);
const unknownSuffix =
  "unknown_suffix: nothing was recorded. Use the monitor's URL as it is, or add /fail, /start, /log or an exit code from /0 to /255";
const unknownStatus = 'unknown_status: nothing was recorded. Use status=up or status=down';

/** Reads the suffixes of Healthchecks and the parameters of Uptime Kuma. If they disagree, the failure counts. */
export function parseCallUrl(url: string): CallUrl | Reply {
  const [path = '', query = ''] = url.slice(heartbeatPath.length).split(/\?(.*)/s);
  const [token = '', suffix = ''] = path.replace(/\/$/, '').split(/\/(.*)/s);
  const fields = new URLSearchParams(query);
  const statuses = fields.getAll('status').map((one) => one.toLowerCase());
  const code = exitCodeIn(suffix);
  const named = code === undefined ? suffixes.get(suffix) : code > 0 ? 'failed' : 'alive';
  if (named === undefined) return { status: 404, text: unknownSuffix, headers: {} };
  const kind = named !== 'ignored' && statuses.includes('down') ? 'failed' : named;
  if (kind !== 'failed' && statuses.some((one) => one !== 'up' && one !== 'down'))
    return { status: 400, text: unknownStatus, headers: {} };
  const exitCode = code ?? exitCodeIn(fields.get('exit') ?? '') ?? 0;
  return { token, kind, exitCode, message: fields.get('msg') ?? '' };
}

/** For relaying a failure with its log as the body, however the caller has reported it. */
export function failureUrl(token: string, exitCode: number): string {
  return `${heartbeatPath}${token}/fail?exit=${exitCode}`;
}

function exitCodeIn(text: string): number | undefined {
  return /^\d{1,3}$/.test(text) && Number(text) <= 255 ? Number(text) : undefined;
}
