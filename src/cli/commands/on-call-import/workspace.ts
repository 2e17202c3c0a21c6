import type { ChatClient } from '../../../client/chat-client.js';
import { ClientError } from '../../../client/client-error.js';
import { printable } from '../../../client/display-text/printable.js';
import { InvitationClient } from '../../../client/mail/invitation-client.js';
import { AdminClient } from '../../../client/rpc/admin-client.js';
import { allPages } from '../../../client/rpc/all-pages.js';
import { TeamClient } from '../../../client/rpc/team-client.js';
import { namePattern } from '../../../client/rules/limits.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';

/** A username in lower case, or why there is none. */
export type Match = { readonly username: string } | { readonly problem: string };

/** What an import needs to know about Holdfast. Names and addresses are in lower case. */
export type Workspace = {
  readonly usernames: readonly string[];
  readonly teams: readonly string[];
  readonly schedules: readonly string[];
  /** By email address. */
  readonly match: (addresses: readonly string[]) => Promise<ReadonlyMap<string, Match>>;
};

const addressesAtOnce = 2_000;

/** Parses lines such as `ann@example.org ann`. Returns usernames by address. Throws CliError. */
export function parsePeople(text: string, path: string): ReadonlyMap<string, string> {
  const people = new Map<string, string>();
  for (const [i, line] of text.toLowerCase().split('\n').entries()) {
    if (/^\s*(#|$)/.test(line)) continue;
    const [, address = '', username = ''] = /^(\S+@[^\s,]+)[\s,]+@?(\S+)$/.exec(line.trim()) ?? [];
    const problem = namePattern.test(username)
      ? people.has(address) && `${printable(address)} is listed twice.`
      : "Write an email address and a username, such as 'ann@example.org ann'.";
    if (problem) throw new CliError(exitStatus.usage, `${printable(path)}:${i + 1}: ${problem}`);
    people.set(address, username);
  }
  return people;
}

/** Changes nothing. `given`: usernames by address, which outrank the accounts' own addresses. Throws CliError. */
export async function readWorkspace(
  client: ChatClient,
  given: ReadonlyMap<string, string>,
): Promise<Workspace> {
  const accounts = await allPages(async (page) => AdminClient.of(client).listAccounts(page)).catch(
    (cause: unknown) => {
      if (!(cause instanceof ClientError) || cause.reason !== 'ADMINISTRATORS_ONLY') throw cause;
      const message = `Only admins can import, because only they can look people up by email address. (${cause.reason})`;
      throw new CliError(exitStatus.refused, message, { cause, reason: cause.reason });
    },
  );
  const byName = new Map(accounts.map((one) => [one.username.toLowerCase(), one]));
  const unknown = [...given.values()].filter((one) => !byName.has(one));
  if (unknown.length > 0)
    throw new CliError(exitStatus.usage, `--people names accounts that don't exist: ${unknown.join(', ')}.`);
  const matchOf = (username: string): Match => {
    const account = byName.get(username);
    if (!account) return { problem: 'No account has this email address.' };
    if (account.state !== 'active' || account.suspension)
      return { problem: `The account ${username} isn't active.` };
    return account.role === 'guest'
      ? { problem: `${username} is a guest, and guests can't be on call.` }
      : { username };
  };
  const teams = await TeamClient.of(client).list();
  return {
    usernames: [...byName.keys()],
    teams: teams.filter(({ isSchedule }) => !isSchedule).map(({ name }) => name),
    schedules: teams.filter(({ isSchedule }) => isSchedule).map(({ name }) => name),
    async match(addresses) {
      const matches = new Map([...given].map(([address, username]) => [address, matchOf(username)]));
      const rest = [...new Set(addresses)].filter((one) => !given.has(one));
      while (rest.length > 0) {
        const people = rest
          .splice(0, addressesAtOnce)
          .map((address) => ({ address, name: '', username: '' }));
        // Only the dry run of an invitation says whose address it is.
        const results = await InvitationClient.of(client).invite({ people, validateOnly: true });
        for (const [i, { outcome, username }] of results.entries())
          matches.set(
            people[i]?.address ?? '',
            outcome === 'ambiguous'
              ? { problem: 'Several accounts have this email address.' }
              : matchOf(username.toLowerCase()),
          );
      }
      return matches;
    },
  };
}
