/**
 * The Content-Security-Policy of the page. It may run and show only what its node serves, and may call only that node
 * and the others. Nothing in a message can add a script, a style, a form or a request to another server. `webServers`:
 * URLs of the cluster's nodes. `nodeOrigins`: a source with a wildcard, which also allows nodes that join later.
 */
export function contentSecurityPolicy(webServers: readonly string[], nodeOrigins?: string): string {
  const nodes = [...policySources(webServers), ...(nodeOrigins === undefined ? [] : [nodeOrigins])];
  return [
    "default-src 'none'",
    // The library for encrypted conversations is WebAssembly. This doesn't allow eval().
    "script-src 'self' 'wasm-unsafe-eval'",
    "style-src 'self'",
    // Pictures in messages are loaded with the token, and then shown from the browser's memory.
    "img-src 'self' data: blob:",
    // Videos and sound are played from any node, through links that end. Voice messages are played from memory.
    ['media-src', "'self'", 'blob:', ...nodes].join(' '),
    "font-src 'self'",
    "manifest-src 'self'",
    // A source with http or https does not allow WebSockets, while 'self' does.
    ['connect-src', "'self'", ...nodes, ...nodes.map((node) => node.replace(/^http/, 'ws'))].join(' '),
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
    'trusted-types service-worker syntax-worker',
  ].join('; ');
}

/** The sources by which a policy allows these URLs. */
export function policySources(urls: readonly string[]): readonly string[] {
  return [...new Set(urls.map(source).filter((one) => one !== undefined))];
}

/** Only the origin: policies need no path here, and nothing else of a URL may get into a header. */
function source(url: string): string | undefined {
  if (!URL.canParse(url)) return undefined;
  const { protocol, origin, port } = new URL(url);
  if (protocol !== 'http:' && protocol !== 'https:') return undefined;
  // Policies cannot contain IPv6 addresses.
  return origin.includes('[') ? `${protocol}//*${port && `:${port}`}` : origin;
}
