import { ChatError } from '../errors/chat-error.js';

/** A pattern for whole folded usernames: `*` matches any characters, `?` exactly one. */
export type Wildcard = {
  /** The text before the first wildcard. Every match starts with it. */
  readonly prefix: string;
  /** The pattern has a character that usernames can't contain, so nothing matches. */
  readonly nothing: boolean;
  /** The pattern has no wildcard, so only `prefix` itself can match. */
  readonly literal: boolean;
  /** Every name that starts with `prefix` matches. */
  readonly prefixOnly: boolean;
  matches(folded: string): boolean;
};

/** An empty pattern means `*`. Throws PATTERN_TOO_LONG. */
export function parseWildcard(pattern: string): Wildcard {
  if (pattern.length > 128) throw new ChatError('PATTERN_TOO_LONG');
  const folded = (pattern === '' ? '*' : pattern).toLowerCase().replace(/\*+/g, '*');
  const first = folded.search(/[*?]/);
  const prefix = first < 0 ? folded : folded.slice(0, first);
  return {
    prefix,
    nothing: /[^a-z0-9._*?-]/.test(folded),
    literal: first < 0,
    prefixOnly: folded === `${prefix}*`,
    matches: (name) => matches(folded, name),
  };
}

// Greedy matching: after a mismatch, the last star takes one more character.
function matches(pattern: string, name: string): boolean {
  let p = 0;
  let n = 0;
  let star = -1;
  let resume = 0;
  while (n < name.length) {
    if (pattern[p] === '*') {
      star = p;
      resume = n;
      p += 1;
    } else if (p < pattern.length && (pattern[p] === '?' || pattern[p] === name[n])) {
      p += 1;
      n += 1;
    } else if (star >= 0) {
      resume += 1;
      n = resume;
      p = star + 1;
    } else {
      return false;
    }
  }
  while (pattern[p] === '*') p += 1;
  return p === pattern.length;
}
