import { pageHeaders } from '../../../src/client/transport/page-headers.js';

let publicUrl: string | undefined;

/** Takes the addresses from the headers of the page, and returns those of the nodes. */
export function learnAddresses(headers: Headers | undefined): readonly string[] {
  publicUrl = headers?.get(pageHeaders.url) ?? undefined;
  return headers?.get(pageHeaders.servers)?.split(' ') ?? [];
}

export function hasPublicUrl(): boolean {
  return publicUrl !== undefined;
}

/** Where links for others lead: to the public URL, or else to the node that the user has opened. */
export function linkOrigin(): string {
  return publicUrl ?? location.origin;
}

/** Whether such links work only on this machine. */
export function areLinksLocal(): boolean {
  return isLocalUrl(linkOrigin());
}

export function isLocalUrl(url: string): boolean {
  return /^(localhost|127\.[\d.]+|\[::1\])$/.test(new URL(url).hostname);
}

/** Where the user's own links to the manual lead: to the node in use, because the one that served the app may be down. */
export function manualOrigin({ servers }: { readonly servers: readonly string[] }): string {
  return servers[0] ?? location.origin;
}
