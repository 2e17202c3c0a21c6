import { createHash } from 'node:crypto';
import { maxNameLength } from '../../../client/rules/limits.js';
import type { Named } from './source-setup.js';

/** These mean something else after `@`, or belong to Holdfast itself. */
const reserved = /^(all|here|channel|everyone|holdfast(-\d+)?)$/;

export type NameRules = {
  /** Stands in for a name without Latin letters, and follows a name that is taken. */
  readonly noun: string;
  readonly taken?: ReadonlySet<string>;
  readonly maxLength?: number;
};

/**
 * Valid and distinct names, by ID. Things that would share a name all get a suffix from their ID, so that the result doesn't
 * depend on their order, and a later import never gives one's name to another.
 */
export function uniqueNames(
  things: readonly Named[],
  { noun, taken = new Set(), maxLength = maxNameLength }: NameRules,
): ReadonlyMap<string, string> {
  const withSuffix = (name: string, suffix: string): string =>
    `${trimmed(name.slice(0, maxLength - suffix.length - 1))}-${suffix}`;
  const isFree = (name: string): boolean => !taken.has(name) && !reserved.test(name);
  const wishes = things.map(({ id, name }) => {
    const plain = trimmed(slug(name).slice(0, maxLength)) || noun;
    return { id, wish: isFree(plain) ? plain : withSuffix(plain, noun) };
  });
  const counts = new Map<string, number>();
  for (const { wish } of wishes) counts.set(wish, (counts.get(wish) ?? 0) + 1);
  const used = new Set(counts.keys());
  const names = new Map<string, string>();
  for (const { id, wish } of wishes.sort((a, b) => (a.id < b.id ? -1 : 1))) {
    let name = wish;
    for (let i = 0; !isFree(name) || (name === wish ? counts.get(wish) !== 1 : used.has(name)); i += 1)
      name = withSuffix(wish, createHash('sha256').update(`${i} ${id}`).digest('hex').slice(0, 4));
    used.add(name);
    names.set(id, name);
  }
  return names;
}

function slug(name: string): string {
  const plain = name
    .normalize('NFKD')
    .toLowerCase()
    .replace(/\p{M}|['’]/gu, '')
    .replaceAll('ß', 'ss');
  return trimmed(plain.replace(/[^a-z0-9]+/g, '-'));
}

function trimmed(name: string): string {
  return name.replace(/^-|-$/g, '');
}
