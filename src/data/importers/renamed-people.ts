// Mattermost's export has no ids: people, messages and chats are known by usernames, of which the server stores only
// hashes. A renamed person's account is found by the mail address or by --same. The former name is guessed from that
// account's name, or given with --renamed, and the server confirms it. Messages and chats keep the keys of that name.
import {
  importLimits,
  type ImportTarget,
  type ImportedAccount,
  type PersonOutcome,
} from '../../model/imports.js';
import { PlanError, type PlannedPerson, type Sayings } from './people-plan.js';
import type { ReadSource } from './read-source.js';
import type { FormerKeys } from './source/source.js';
import { matchHistory } from './stored-history.js';

/** `names`: the number of names under which the account was imported. */
type FoundAccount = ImportedAccount & { readonly names: number };
/** By mail address. */
type Marked = ReadonlyMap<string, readonly FoundAccount[]>;

/** Gives renamed people the accounts of their former names. Changes nothing. Throws PlanError. */
export async function findRenames(
  target: ImportTarget,
  source: string,
  read: ReadSource,
  planned: readonly PlannedPerson[],
  { renamed = [] }: Sayings,
): Promise<readonly PlannedPerson[]> {
  const keys = new Set(planned.map(({ person }) => person.key));
  const stated = parseRenames(renamed, keys);
  const marked = await accountsByMark(target, source, planned);
  const finder = new RenameFinder(target, source, keys);
  const all = [...planned];
  for (const [i, one] of planned.entries()) {
    const formerKeys = stated.get(one.person.key);
    if (formerKeys) all[i] = await finder.confirm(one, formerKeys);
  }
  const free = freeAccounts(all, marked);
  const claimed = new Set(all.flatMap(({ formerKeys = [] }) => formerKeys));
  const byAddress = new Set<string>();
  for (const [i, one] of all.entries()) {
    if (one.formerKeys) continue;
    const guessed = await finder.guess(one, free.get(one) ?? []);
    if (!guessed.formerKeys || guessed.formerKeys.some((key) => claimed.has(key))) continue;
    all[i] = guessed;
    if (!isDecided(one)) byAddress.add(one.person.key);
  }
  requireDistinct(all);
  const partlyKnown = withUnknownNames(planned, all, marked);
  const { proven, incomplete } = await matchHistory(
    target,
    source,
    read,
    all,
    new Set([...byAddress, ...partlyKnown]),
  );
  const questions = all.flatMap(({ person: { key }, outcome, formerKeys }) => {
    if (byAddress.has(key) && !proven.has(key)) return whoIs(key, [outcome], formerKeys?.[0]);
    return partlyKnown.has(key) && incomplete.has(key)
      ? `${key} was also imported under other usernames. Add --renamed OLD=${key} for each username they had in earlier exports.`
      : [];
  });
  if (questions.length > 0) throw new PlanError(questions.join('; '));
  return all;
}

class RenameFinder {
  constructor(
    private readonly target: ImportTarget,
    private readonly source: string,
    /** Of everybody in the export. */
    private readonly keys: ReadonlySet<string>,
  ) {}

  /** `marked`: the accounts that were imported with the person's mail address. */
  async guess(one: PlannedPerson, marked: readonly ImportedAccount[]): Promise<PlannedPerson> {
    const { outcome, person } = one;
    if (outcome.state === 'other' || outcome.state === 'deleted') return one;
    const account = isDecided(one) ? outcome : marked.length === 1 ? marked[0] : undefined;
    const guessed = account && (await this.guessKey(one, account));
    if (guessed) return this.renamed(one, [guessed.key], guessed.earlier);
    const open = marked.filter(({ accountId }) => !isDecided(one) || accountId === outcome.accountId);
    if (open.length === 0) return one;
    throw new PlanError(whoIs(person.key, open));
  }

  async confirm(one: PlannedPerson, stated: readonly string[]): Promise<PlannedPerson> {
    const { name, isNamed } = one;
    let { outcome } = one;
    for (const formerKey of stated) {
      const earlier = await this.lookUp(one, formerKey);
      if (!wasImported(earlier))
        throw new PlanError(`${formerKey}, given in --renamed, was not part of any earlier import`);
      if (wasImported(outcome) && outcome.accountId !== earlier.accountId)
        throw new PlanError(
          `${name} was already imported as ${outcome.username}, and this cannot be changed`,
        );
      if (isNamed && outcome.accountId !== earlier.accountId)
        throw new PlanError(`--renamed maps ${name} to a different account than --same or --separate does`);
      outcome = earlier;
    }
    const guessed = await this.guessKey(one, outcome);
    return this.renamed(one, guessed ? [...new Set([guessed.key, ...stated])] : stated, outcome);
  }

  private async guessKey(
    one: PlannedPerson,
    account: ImportedAccount,
  ): Promise<{ readonly key: string; readonly earlier: PersonOutcome } | undefined> {
    for (const key of account.accountId ? this.likelyKeys(account) : []) {
      const earlier = await this.lookUp(one, key);
      if (earlier.accountId === account.accountId) return { key, earlier };
    }
    return undefined;
  }

  private renamed(one: PlannedPerson, formerKeys: readonly string[], earlier: PersonOutcome): PlannedPerson {
    const isLiving = earlier.state === 'known';
    const [first = ''] = formerKeys;
    // The new name is stored only if a later run can guess the former one. Otherwise that run has to ask again.
    const key = isLiving && this.likelyKeys(earlier).includes(first) ? one.person.key : first;
    const request = { ...one.request, key, sameAs: isLiving ? earlier.username : '' };
    return { ...one, formerKeys, request, outcome: earlier };
  }

  /** An account has the name of its person, maybe with the ending that `candidates` adds. */
  private likelyKeys({ username }: ImportedAccount): readonly string[] {
    const name = username.toLowerCase();
    const ending = name.lastIndexOf(`-${this.source.slice(0, 16)}`);
    return [name, name.slice(0, Math.max(0, ending))].filter((key) => key !== '' && !this.keys.has(key));
  }

  private async lookUp({ request }: PlannedPerson, key: string): Promise<PersonOutcome> {
    const people = [{ ...request, key, mark: '', sameAs: '' }];
    const [outcome] = (await this.target.people({ source: this.source, people, validateOnly: true }))
      .outcomes;
    if (!outcome) throw new Error("the server's response is missing some people");
    return outcome;
  }
}

function parseRenames(renamed: readonly string[], keys: ReadonlySet<string>): FormerKeys {
  const stated = new Map<string, readonly string[]>();
  for (const pair of renamed) {
    const [former = '', present = ''] = pair.toLowerCase().split('=');
    if (!keys.has(present))
      throw new PlanError(`there is no one named ${present} in the export. Use the form --renamed OLD=NEW.`);
    if (keys.has(former))
      throw new PlanError(`${former} cannot be an old username, because it is still in the export`);
    if ([...stated.values()].flat().includes(former))
      throw new PlanError(`the old username in ${pair} appears more than once in --renamed`);
    stated.set(present, [...(stated.get(present) ?? []), former]);
  }
  return stated;
}

function requireDistinct(people: readonly PlannedPerson[]): void {
  const owners = new Map<string, string>();
  for (const { person, formerKeys = [] } of people)
    for (const key of formerKeys) {
      const other = owners.get(key);
      if (other !== undefined)
        throw new PlanError(
          `${other} and ${person.key} both match the earlier username ${key}. Choose one with --renamed ${key}=NEW.`,
        );
      owners.set(key, person.key);
    }
}

function whoIs(key: string, accounts: readonly ImportedAccount[], formerKey = 'OLD'): string {
  const names = accounts.map(({ username }) => username || 'a deleted account').join(' and ');
  return (
    `${key} has the same email address as someone who was imported as ${names}. ` +
    `If this is the same person, add --renamed ${formerKey}=${key}, using their username from the first export. ` +
    `Otherwise, add --separate ${key}.`
  );
}

async function accountsByMark(
  target: ImportTarget,
  source: string,
  planned: readonly PlannedPerson[],
): Promise<Marked> {
  const wanted = [...new Set(planned.map(({ request }) => request.mark))].filter((mark) => mark !== '');
  const found = new Map<string, readonly FoundAccount[]>();
  for (let at = 0; at < wanted.length; at += importLimits.marks) {
    const marks = wanted.slice(at, at + importLimits.marks);
    const { marked } = await target.people({ source, people: [], marks, validateOnly: true });
    for (const { mark, ...account } of marked) {
      const accounts = found.get(mark) ?? [];
      const same = accounts.find(({ accountId }) => accountId === account.accountId);
      found.set(mark, [
        ...accounts.filter((one) => one !== same),
        { ...account, names: (same?.names ?? 0) + 1 },
      ]);
    }
  }
  return found;
}

/** For people with new names: the accounts that were imported with their addresses, and are nobody else's in this export. */
function freeAccounts(
  planned: readonly PlannedPerson[],
  marked: Marked,
): ReadonlyMap<PlannedPerson, readonly ImportedAccount[]> {
  // An address that several people have identifies nobody.
  const owners = new Map<string, PlannedPerson | undefined>();
  for (const one of planned) owners.set(one.request.mark, owners.has(one.request.mark) ? undefined : one);
  const settled = planned.filter(({ outcome }) => ['known', 'other', 'same'].includes(outcome.state));
  const holders = new Map(settled.map((one) => [one.outcome.username, one]));
  const found = new Map<PlannedPerson, readonly ImportedAccount[]>();
  for (const [mark, one] of owners)
    if (one && !wasImported(one.outcome))
      found.set(
        one,
        (marked.get(mark) ?? []).filter(({ username }) => (holders.get(username) ?? one) === one),
      );
  return found;
}

/** The keys of the people whose accounts were imported under more names than this run knows. */
function withUnknownNames(
  byName: readonly PlannedPerson[],
  all: readonly PlannedPerson[],
  marked: Marked,
): ReadonlySet<string> {
  const accountOf = ({ request, outcome }: PlannedPerson): FoundAccount | undefined =>
    marked
      .get(request.mark)
      ?.filter(({ accountId, username }) =>
        outcome.state === 'deleted' ? username === '' : accountId === outcome.accountId,
      )
      .sort((a, b) => a.names - b.names)[0];
  const imported = new Set(byName.filter(({ outcome }) => wasImported(outcome)).map(({ person }) => person));
  const known = new Map<string, number>();
  for (const one of all) {
    const { accountId } = accountOf(one) ?? one.outcome;
    const names = Number(imported.has(one.person)) + (one.formerKeys?.length ?? 0);
    known.set(accountId, (known.get(accountId) ?? 0) + names);
  }
  return new Set(
    all.flatMap((one) => {
      const account = accountOf(one);
      return account && account.names > (known.get(account.accountId) ?? 0) ? [one.person.key] : [];
    }),
  );
}

function isDecided({ isNamed, outcome }: PlannedPerson): boolean {
  return isNamed || outcome.state === 'known';
}

function wasImported({ state }: PersonOutcome): boolean {
  return state === 'known' || state === 'other' || state === 'deleted';
}
