import { EqualityFilter, OrFilter, ResultCodeError, type Client, type Entry } from 'ldapts';
import { firstValue, sameName } from './distinguished-name.js';
import type { LdapSettings } from './ldap-settings.js';
import { valuesOf } from './ldap-values.js';

/** Groups of one person that are looked at. */
const mostGroups = 1_000;
const together = 16;
/** Results for a group that another server has (a referral, as to another domain of a forest), is gone, or is hidden. */
const notHere = new Set([10, 32, 50]);

/**
 * Those groups of a person for which there are rules, by the names in the rules. Groups can be in groups. Undefined if the
 * person is in too many to look at.
 */
export async function groupsOf(
  client: Client,
  settings: LdapSettings,
  person: Entry,
): Promise<readonly string[] | undefined> {
  const rules = Object.keys(settings.rules);
  if (rules.length === 0) return [];
  const found = new Map<string, string>();
  let next: string[] = [...(await groupsAbove(client, settings, person))];
  while (next.length > 0) {
    const fresh = next.filter((dn) => !found.has(sameName(dn)));
    for (const dn of fresh) found.set(sameName(dn), dn);
    if (found.size > mostGroups) return undefined;
    next = [];
    for (let at = 0; at < fresh.length; at += together) {
      const groups = fresh.slice(at, at + together).map(async (dn) => {
        const entry = await readGroup(client, settings, dn);
        return entry ? groupsAbove(client, settings, entry) : [];
      });
      next.push(...(await Promise.all(groups)).flat());
    }
  }
  const short = new Set(Array.from(found.values(), firstValue));
  return rules.filter((rule) =>
    rule.includes('=') ? found.has(sameName(rule)) : short.has(rule.normalize('NFC').toLowerCase()),
  );
}

/** The groups that an entry is a member of itself. */
async function groupsAbove(client: Client, settings: LdapSettings, entry: Entry): Promise<readonly string[]> {
  const { attributes, groupBase } = settings;
  const named = valuesOf(entry, attributes.groups);
  if (groupBase === undefined) return named;
  const uid = await posixName(client, settings, entry);
  const filters = [
    new EqualityFilter({ attribute: 'member', value: entry.dn }),
    new EqualityFilter({ attribute: 'uniqueMember', value: entry.dn }),
    ...(uid === undefined ? [] : [new EqualityFilter({ attribute: 'memberUid', value: uid })]),
  ];
  const { searchEntries } = await client.search(groupBase, {
    scope: 'sub',
    filter: new OrFilter({ filters }),
    attributes: ['1.1'],
    paged: true,
  });
  return [...named, ...searchEntries.map(({ dn }) => dn)];
}

/** The name by which POSIX groups know a person. Undefined if others have it too, since nothing tells who is meant. */
async function posixName(
  client: Client,
  { base, attributes }: LdapSettings,
  entry: Entry,
): Promise<string | undefined> {
  const [value] = [...valuesOf(entry, 'uid'), ...valuesOf(entry, attributes.username)];
  if (value === undefined) return undefined;
  // Without the filter for people: it may leave out the one who is meant.
  const filter = new EqualityFilter({ attribute: 'uid', value });
  const { searchEntries } = await client.search(base, {
    scope: 'sub',
    filter,
    attributes: ['1.1'],
    sizeLimit: 2,
  });
  return searchEntries.every(({ dn }) => dn === entry.dn) ? value : undefined;
}

/** Undefined if the service cannot see the group. */
async function readGroup(
  client: Client,
  { attributes }: LdapSettings,
  dn: string,
): Promise<Entry | undefined> {
  try {
    const { searchEntries } = await client.search(dn, { scope: 'base', attributes: [attributes.groups] });
    return searchEntries[0];
  } catch (error) {
    if (error instanceof ResultCodeError && notHere.has(error.code)) return undefined;
    throw error;
  }
}
