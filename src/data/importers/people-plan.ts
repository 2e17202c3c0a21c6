import type { ImportTarget, ImportedPerson, PersonOutcome } from '../../model/imports.js';
import { maxDisplayName, maxJobTitle } from '../../model/limits.js';
import { candidates, oneLine } from './names.js';
import type { SourcePerson } from './source/source.js';

/** What the administrator has said about people whose names exist here. '*' stands for all of them who are not named. */
export type Sayings = {
  /** `ann`, or `ann=anna`: the person of the export has this account here. */
  readonly same: readonly string[];
  /** They are other people, and get accounts of their own. */
  readonly separate: readonly string[];
  /** `ann=anna`: `ann` of an earlier export is `anna` in this one. */
  readonly renamed?: readonly string[] | undefined;
};

export type PlannedPerson = {
  readonly person: SourcePerson;
  /** The username that the export suggests. */
  readonly name: string;
  readonly request: ImportedPerson;
  readonly outcome: PersonOutcome;
  /** `same` or `separate` names the person. */
  readonly isNamed: boolean;
  /** The keys under which a renamed person was imported. New messages get the first. */
  readonly formerKeys?: readonly string[];
};

/** What the administrator has said can't be done. The message says why. */
export class PlanError extends Error {
  override readonly name = 'PlanError';
}

/** People in one call, which creates their accounts one after the other. */
const together = 50;

/** Whether an administrator has to say who this person is. */
export function isUndecided({ outcome }: PlannedPerson): boolean {
  return outcome.state === 'taken' || outcome.state === 'other';
}

/** Finds a username or an account for everybody, without changing anything. Throws PlanError. */
export async function planPeople(
  target: ImportTarget,
  source: string,
  people: readonly SourcePerson[],
  sayings: Sayings,
): Promise<{ readonly planned: readonly PlannedPerson[]; readonly maxFileBytes: number }> {
  const used = new Set<string>();
  const drafts = people.map((person) => {
    const names = candidates(person.names, 'person', source);
    return { person, names, name: names.next().value, username: '', sameAs: '', isNamed: false };
  });
  // First those who can keep their names, so that nobody else gets one of these. `kim` comes before `kim.`, and members
  // before outsiders.
  const exact = drafts.filter(({ person, name }) => !isMadeUp(person) && person.names[0] === name);
  const insiders = exact.filter(({ person }) => person.kind !== 'outsider');
  for (const draft of [...insiders, ...exact, ...drafts])
    if (!used.has(fold(draft.name))) used.add(fold((draft.username = draft.name)));
  const rename = (draft: (typeof drafts)[number]) => {
    do draft.username = draft.names.next().value;
    while (used.has(fold(draft.username)));
    used.add(fold(draft.username));
  };
  for (const draft of drafts) if (draft.username === '') rename(draft);
  const called = (name: string) => {
    const draft = drafts.find(({ username, person }) => fold(username) === fold(name) || person.key === name);
    if (!draft) throw new PlanError(`there is no one named ${name} in the export`);
    if (draft.isNamed) throw new PlanError(`${name} appears more than once in --same and --separate`);
    draft.isNamed = true;
    return draft;
  };
  if (sayings.same.includes('*') && sayings.separate.includes('*'))
    throw new PlanError("'*' can't be in both --same and --separate");
  for (const saying of sayings.same.filter((one) => one !== '*')) {
    const [name = '', account = name] = saying.split('=');
    called(name).sameAs = account;
  }
  for (const name of sayings.separate.filter((one) => one !== '*')) called(name);

  const planned = new Map<SourcePerson, PlannedPerson>();
  let maxFileBytes = 0;
  for (let open = drafts; open.length > 0;) {
    for (let at = 0; at < open.length; at += together) {
      const asked = open.slice(at, at + together);
      const requests = asked.map(({ person, username, sameAs }) => requestOf(person, username, sameAs));
      const reply = await target.people({ source, people: requests, validateOnly: true });
      ({ maxFileBytes } = reply);
      for (const [i, { person, name, sameAs, isNamed }] of asked.entries()) {
        const [request, outcome] = [requests[i], reply.outcomes[i]];
        if (!request || !outcome) throw new Error("the server's response is missing some people");
        planned.set(person, { person, name, request, outcome, isNamed });
        if (outcome.state === 'missing')
          throw new PlanError(`the account ${sameAs}, given in --same, does not exist`);
        if (outcome.state === 'other' && sameAs !== '')
          throw new PlanError(
            `${name} was already imported as ${outcome.username}, and this cannot be changed`,
          );
      }
    }
    const known = [...planned.values()].filter(({ outcome }) =>
      ['known', 'other', 'same'].includes(outcome.state),
    );
    const imported = new Set(known.map(({ outcome }) => fold(outcome.username)));
    const taken = open.filter(({ person }) => planned.get(person)?.outcome.state === 'taken');
    open = [];
    for (const draft of taken) {
      const { person, name, username, isNamed } = draft;
      // Nobody here is a bot of the other chat or somebody whose name was made up, and no account is two people of the export.
      const isStranger = isMadeUp(person) || username !== name || imported.has(fold(username));
      if (isStranger || isNamed || sayings.separate.includes('*')) rename(draft);
      else if (sayings.same.includes('*') && !isFromElsewhere(person)) draft.sameAs = username;
      else continue;
      open.push(draft);
    }
  }
  return { planned: [...planned.values()], maxFileBytes };
}

/** Creates the accounts of a plan. Throws PlanError if somebody has taken a name meanwhile. */
export async function createPeople(
  target: ImportTarget,
  source: string,
  planned: readonly PlannedPerson[],
  onProgress: (part: number) => void,
): Promise<readonly PlannedPerson[]> {
  const created: PlannedPerson[] = [];
  for (let at = 0; at < planned.length; at += together) {
    onProgress(at / planned.length);
    const some = planned.slice(at, at + together);
    const { outcomes } = await target.people({
      source,
      people: some.map(({ request }) => request),
      validateOnly: false,
    });
    for (const [i, one] of some.entries()) {
      const outcome = outcomes[i];
      if (!outcome || (outcome.accountId === '' && outcome.state !== 'deleted'))
        throw new PlanError(
          `the account ${one.outcome.username} changed during the import. Run the same command again.`,
        );
      // A call that was repeated finds what its first attempt has made. A renamed person is known under either name.
      created.push({
        ...one,
        outcome:
          outcome.state === 'known' || (one.formerKeys !== undefined && outcome.state === 'same')
            ? {
                ...outcome,
                state: one.outcome.state,
                ...(one.outcome.restricted && !outcome.canOwn && { restricted: true }),
              }
            : outcome,
      });
    }
  }
  return created;
}

function requestOf(person: SourcePerson, username: string, sameAs: string): ImportedPerson {
  const { key, kind, mark, title = '', timeZone = '' } = person;
  const displayName = oneLine(person.displayName.replace(/^[\s\p{Cc}\p{Cf}@#＠＃]+/u, ''), maxDisplayName);
  return {
    key,
    username,
    sameAs,
    mark: mark.slice(0, 320),
    displayName: displayName === username ? '' : displayName,
    title: oneLine(title, maxJobTitle),
    timeZone: timeZone.slice(0, 64),
    // Someone from another organization gets no way in unless an admin enters the address.
    email: kind === 'member' || kind === 'guest' ? person.mail.slice(0, 320) : '',
    guest: kind !== 'member' && kind !== 'bot',
    inactive: person.deactivated || kind === 'bot',
    // The export says nothing about someone whom it doesn't list.
    restrictUnclaimed: !isMadeUp(person),
  };
}

/** Such a person is likely a namesake of the account here, so the administrator has to name them. */
function isFromElsewhere({ kind }: SourcePerson): boolean {
  return kind === 'outsider';
}

/** Whether no listed person has chosen the name. */
function isMadeUp({ kind }: SourcePerson): boolean {
  return kind === 'bot' || kind === 'unknown';
}

function fold(name: string): string {
  return name.toLowerCase();
}
