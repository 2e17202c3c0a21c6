export const redacted = '[redacted]';

/** Shorter values would match ordinary words. */
const shortestSecret = 4;

/** Removes secrets from free text, such as error messages. Allowlists decide first which texts are included at all. */
export class Scrubber {
  private readonly secrets: readonly string[];

  /** `secrets`: values to remove wherever they appear. */
  constructor(secrets: readonly string[]) {
    // The longest first, because one may contain another.
    this.secrets = [...new Set(secrets)]
      .filter(({ length }) => length >= shortestSecret)
      .sort((a, b) => b.length - a.length);
  }

  text(text: string): string {
    // Errors in the configuration quote the mistake, which may be a secret in the wrong place.
    let rest = text
      .replace(/(is not valid JSON: line \d+): .*/s, '$1')
      .replace(/(, not |The value is )".*/s, `$1${redacted}`);
    for (const secret of this.secrets) rest = rest.replaceAll(secret, redacted);
    return withoutUrlSecrets(rest)
      .replaceAll(/[\w.+%-]{1,64}@[\w-]+(\.[\w-]+)*\.[a-z]{2,}\b(?<!\.service)/gi, redacted)
      .replaceAll(/\b(Bearer|Basic) \S+/g, `$1 ${redacted}`)
      .replaceAll(/[\w-]{32,}/g, (word) => (/\d/.test(word) ? redacted : word));
  }

  /** Scrubs every string in a JSON value. */
  value(value: unknown): unknown {
    if (typeof value === 'string') return this.text(value);
    if (Array.isArray(value)) return value.map((entry) => this.value(entry));
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, this.value(inner)]));
  }
}

/** Keeps only the scheme, host and port of each URL. Tokens may be in any other part. Stack traces keep their files. */
export function withoutUrlSecrets(text: string): string {
  return text.replaceAll(/\b([a-z][a-z\d+]{0,15}):\/\/(\S+)/gi, (url, scheme: string, rest: string) => {
    if (scheme === 'file') return url;
    // An @ after a slash may end a password that has a slash, or be part of a token.
    if (/[/?#].*@/.test(rest)) return `${scheme}://${redacted}`;
    const address = rest.slice(rest.lastIndexOf('@') + 1);
    const [host = ''] = /^(\[[\da-f:.]+\]|[\w.-]+)(:\d+)?/i.exec(address) ?? [];
    const tail = address.slice(host.length);
    return `${scheme}://${host}${/^\/?[.,:;)"']*$/.test(tail) ? tail : `/${redacted}`}`;
  });
}
