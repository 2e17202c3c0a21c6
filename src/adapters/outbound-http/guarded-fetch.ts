import { get as httpGet, type IncomingMessage } from 'node:http';
import { get as httpsGet } from 'node:https';
import { proxyAgent } from '../../platform/proxy/proxy-agent.js';
import type { AddressRules } from './address-rules.js';
import { ForbiddenAddress, allowedLookup } from './allowed-lookup.js';
import { onSwitchedProtocol } from './switched-protocol.js';

type Download = { readonly headers: Readonly<Record<string, string>>; readonly signal: AbortSignal };

/**
 * Like `fetch` for a GET that follows no redirects, but only from addresses that the rules allow. `silence`: milliseconds
 * without a byte after which it fails.
 */
export function guardedFetch(rules: AddressRules, silence = 20_000) {
  return async (
    url: string,
    { headers, signal }: Download,
  ): Promise<Pick<Response, 'status' | 'headers' | 'body'>> => {
    if (!rules.mayCallUrl(url)) throw new ForbiddenAddress('the address is not public');
    const { protocol } = new URL(url);
    const lookup = allowedLookup(rules, protocol);
    const options = {
      headers: { 'user-agent': 'Holdfast', ...headers },
      signal,
      lookup,
      agent: proxyAgent(protocol),
      timeout: silence,
    };
    return new Promise((resolve, reject) => {
      const request = (protocol === 'https:' ? httpsGet : httpGet)(url, options, (response) =>
        resolve({
          status: response.statusCode ?? 0,
          headers: new Headers(
            Object.entries(response.headers).map(([name, value]) => [name, String(value)]),
          ),
          body: bodyOf(response),
        }),
      );
      request.on('error', reject);
      request.on('timeout', () => request.destroy(new Error('the remote server is silent')));
      onSwitchedProtocol(request, reject);
    });
  };
}

/** The stream of `Readable.toWeb` can throw outside of any call when it is canceled. */
function bodyOf(response: IncomingMessage): Response['body'] {
  const chunks = response[Symbol.asyncIterator]() as AsyncIterator<Buffer<ArrayBuffer>, undefined>;
  return new ReadableStream({
    async pull(controller) {
      const { done, value } = await chunks.next();
      if (done) controller.close();
      else controller.enqueue(value);
    },
    cancel: () => void response.destroy(),
  });
}
