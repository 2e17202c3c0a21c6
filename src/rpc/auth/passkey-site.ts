import { fitsHost, type PageSite } from '../../chat/auth/second-factor/passkey-domain.js';
import type { RequestContext } from '../request-context.js';

/** Where the caller uses the page, as far as passkeys are concerned. */
export function passkeySite({ addresses }: Pick<RequestContext, 'addresses'>, host: string): PageSite {
  const { url, webServers, configuredWebServers = [] } = addresses;
  if (url === undefined) return { host, others: hostsOf(webServers) };
  // The domain must not change when a node joins or gets a certificate.
  if (configuredWebServers.length > 0) return { host, others: hostsOf(configuredWebServers) };
  return { host, others: hostsOf([url]).filter((domain) => fitsHost(domain, host)) };
}

function hostsOf(urls: readonly string[]): readonly string[] {
  return urls.flatMap((url) => (URL.canParse(url) ? [new URL(url).hostname] : []));
}
