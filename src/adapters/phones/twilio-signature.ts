import { createHmac } from 'node:crypto';
import { isSameBytes } from '../../platform/text/same-bytes.js';

/** https://www.twilio.com/docs/usage/security#validating-requests. `url`: with its query, without a fragment. */
export function twilioSignature(authToken: string, url: string, form: URLSearchParams): string {
  const hmac = createHmac('sha1', authToken).update(url);
  const pairs = [...form].sort(([a, x], [b, y]) => compare(a, b) || compare(x, y));
  for (const [name, value] of pairs) hmac.update(name + value);
  return hmac.digest('base64');
}

/**
 * The origin for which Twilio has signed the request, if any. Behind a proxy the request doesn't tell the URL that Twilio
 * used, so all origins are tried. Twilio signs some URLs with their port and some without.
 */
export function signedOrigin(
  authToken: string,
  origins: readonly string[],
  request: { readonly target: string; readonly form: URLSearchParams; readonly signature: string },
): string | undefined {
  const given = Buffer.from(request.signature);
  return origins.find((origin) => {
    const { protocol, hostname, port } = new URL(origin);
    return ['', `:${port || (protocol === 'https:' ? 443 : 80)}`].some((suffix) => {
      const url = `${protocol}//${hostname}${suffix}${request.target}`;
      const expected = Buffer.from(twilioSignature(authToken, url, request.form));
      return isSameBytes(expected, given);
    });
  });
}

function compare(a: string, b: string): number {
  return Number(a > b) - Number(a < b);
}
