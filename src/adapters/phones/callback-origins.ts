import { isIP } from 'node:net';
import { AddressRules } from '../outbound-http/address-rules.js';
import { requestUrl } from '../outbound-http/request-url.js';
import type { PagingSettings } from './paging-settings.js';

export const pagingPath = '/paging/';
/** All but `sms` are followed by a token. */
export const callbackPaths = {
  ntfy: `${pagingPath}ntfy/`,
  pushover: `${pagingPath}pushover/`,
  key: `${pagingPath}twilio/key/`,
  status: `${pagingPath}twilio/status/`,
  sms: `${pagingPath}twilio/sms`,
} as const;

/** All in milliseconds. A page waits for the probes. */
const probeTimeout = 500;
const secondProbeTimeout = 2_000;
const probeLifetime = 2_000;
const internet = new AddressRules([]);

/** `url`: the public URL. `webServers`: the addresses of the web app. */
export type WorkspaceAddresses = {
  readonly url?: string | undefined;
  readonly webServers: readonly string[];
};

/** Chooses the addresses at which phones and providers call back. */
export class CallbackOrigins {
  private readonly probes = new Map<string, { readonly time: number; readonly isReady: Promise<boolean> }>();

  constructor(
    private readonly settings: Pick<PagingSettings, 'callbacks' | 'callbackUrl'>,
    private readonly addresses: () => WorkspaceAddresses,
  ) {}

  /** Every origin at which a callback can arrive. */
  get all(): string[] {
    const { url, webServers } = this.addresses();
    return originsOf([this.settings.callbackUrl, url, ...webServers]);
  }

  /** Like the links in emails. A phone may be inside the network. */
  forPhones(): string[] {
    const { url, webServers } = this.addresses();
    const shared = this.settings.callbackUrl ?? url;
    return originsOf(shared === undefined ? webServers : [shared]);
  }

  /** A service on the internet can't call a private address, and Twilio rejects a page that names one. */
  forService(serviceUrl: string): string[] {
    const { callbacks, callbackUrl } = this.settings;
    if (!callbacks) return [];
    const origins = callbackUrl === undefined ? this.all : originsOf([callbackUrl]);
    return isPublic(serviceUrl) ? origins.filter(isPublic) : origins;
  }

  /** Moves dead nodes to the end. The public URL stays first, because a node can't always reach it from inside. */
  async readyFirst(origins: readonly string[]): Promise<string[]> {
    const { url } = this.addresses();
    const nodes = origins.filter((origin) => origin !== url);
    if (nodes.length < 2) return [...origins];
    const probe = async (timeout: number) =>
      Promise.all(nodes.map(async (one) => this.isReady(one, timeout)));
    let ready = await probe(probeTimeout);
    // Right after a failover, this node can be too busy to hear anybody in time, and a call's key would go to a dead node.
    if (url === undefined && !ready.includes(true)) ready = await probe(secondProbeTimeout);
    return [
      ...origins.filter((origin) => origin === url),
      ...nodes.filter((_, i) => ready[i]),
      ...nodes.filter((_, i) => !ready[i]),
    ];
  }

  private async isReady(origin: string, timeout: number): Promise<boolean> {
    const [key, time] = [`${origin} ${timeout}`, performance.now()];
    let probe = this.probes.get(key);
    if (!probe || time - probe.time > probeLifetime) {
      const request = { signal: new AbortController().signal, timeout, isNode: true };
      probe = { time, isReady: requestUrl(`${origin}/readyz`, request).then(({ status }) => status === 200) };
      this.probes.set(key, probe);
    }
    return probe.isReady;
  }
}

function originsOf(urls: readonly (string | undefined)[]): string[] {
  return [...new Set(urls.flatMap((url = '') => (URL.canParse(url) ? new URL(url).origin : [])))];
}

/** As far as the URL tells. */
function isPublic(url: string): boolean {
  const host = new URL(url).hostname.replace(/^\[|\]$/g, '');
  if (isIP(host) !== 0) return internet.mayCall(host);
  return host.includes('.') && !/_|\.(localhost|local|localdomain|internal|lan|home\.arpa)$/.test(host);
}
