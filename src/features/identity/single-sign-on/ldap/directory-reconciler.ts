import type { Core } from '../../../../chat/chat-host.js';
import type { LeaverTrouble } from '../identities/leaver-trouble.js';
import type { JobResult } from '../../../../platform/jobs/job.js';
import type { RowOf } from '../../../../chat/tables/table.js';
import { tables } from '../../../../chat/tables/tables.js';
import { replaceRefusals } from '../break-glass/break-glass-grants.js';
import { importUnfinished } from '../../../../chat/store-access/import-state.js';
import { read, readRowPages } from '../../../../chat/store-access/read-rows.js';
import { SingletonJob } from '../../../../chat/tasks/singleton-job.js';
import { directoryId, type Directory } from '../identities/directory.js';
import { toLink, type Link } from '../identities/identity-links.js';
import type { GroupSync } from '../identities/group-sync.js';
import { RemovalGuard } from '../identities/removal-guard.js';
import { signInTables } from '../tables.js';
import type { DirectoryAccounts } from './directory-accounts.js';

type Parts = Pick<Core, 'context' | 'isMyTurn'> & {
  readonly outsideGroups: GroupSync;
  readonly directory: Directory;
  readonly accounts: DirectoryAccounts;
  /** Milliseconds between two rounds. Default: 15,000. */
  readonly every?: number | undefined;
};

/** By account ID. */
type Profiles = ReadonlyMap<string, RowOf<typeof tables.profile> | undefined>;

const defaultEvery = 15_000;
const together = 500;
/** Accounts whose groups are read in one round. Each takes several searches. */
const groupsPerRound = 50;
/** Milliseconds between two reports of the same trouble. */
const reportEvery = 600_000;

/**
 * Asks the directory who is still there. Whoever is missing twice in a row is disabled, within a minute of leaving. Nothing
 * happens while the directory fails, and nothing if so many are missing that the configuration is probably wrong.
 */
export class DirectoryReconciler {
  /** Two guards, because a round checks everyone's presence, but only some people's groups. */
  private readonly presence: RemovalGuard;
  private readonly grants: RemovalGuard;
  /** What kept leavers in during the last round. */
  private obstacle: LeaverTrouble | undefined;
  /** The profile revisions of missing, disabled accounts whose audit log entries have been checked. */
  private checked: ReadonlyMap<string, unknown> = new Map();
  private reported: { readonly trouble: string; readonly until: number } | undefined;
  readonly job: SingletonJob;
  /** Position of the next account whose groups are read. */
  private cursor = 0;

  constructor(private readonly parts: Parts) {
    this.presence = new RemovalGuard(parts.context, parts.directory);
    this.grants = new RemovalGuard(parts.context, parts.directory);
    this.job = new SingletonJob(parts, {
      name: 'ldap_accounts',
      interval: parts.every ?? defaultEvery,
      fixedRate: true,
      run: async () => this.round(),
      onSkip: () => {
        this.presence.clear();
        this.grants.clear();
        this.obstacle = undefined;
      },
      onError: (err) => {
        // Who was missing may have been missing in a directory that was about to fail.
        this.presence.clear();
        this.report(
          'down',
          { err },
          'could not check who has left the LDAP directory, so no one was disabled',
        );
      },
    });
  }

  get troubles(): readonly LeaverTrouble[] {
    return [...(this.obstacle ? [this.obstacle] : []), ...(this.grants.isHolding ? (['held'] as const) : [])];
  }

  private async round(): Promise<JobResult> {
    const { store } = this.parts.context;
    if (!(await importUnfinished(store))) return this.look();
    this.presence.clear();
    return 'skipped';
  }

  private async look(): Promise<void> {
    const { directory, accounts } = this.parts;
    const people = await this.people();
    const present = await directory.present(people.map(({ record }) => record.subject));
    const admitted = people.filter(({ record }) => record.admitted);
    // An account has several links if its owner has connected a new entry. One that is present is enough.
    const here = accountsOf(people.filter(({ record }) => present.has(record.subject)));
    const absent = [...accountsOf(admitted)].filter((accountId) => !here.has(accountId));
    const profiles = await this.profilesOf(absent);
    // People whom an administrator has disabled would otherwise count as missing for ever.
    const gone = absent.filter((accountId) => profiles.get(accountId)?.record.state === 'active');
    // Break-glass access ends at the first absence, even if too many are missing to disable anybody.
    await replaceRefusals(this.parts.context.store, directoryId, absent);
    const disabled = new Set(absent);
    for (const accountId of gone) disabled.delete(accountId);
    await this.completeDisabling(
      admitted.filter(({ accountId }) => disabled.has(accountId)),
      profiles,
    );
    for (const link of people) {
      if (!link.record.admitted && present.has(link.record.subject) && !this.job.closed)
        await accounts.enable(link);
    }
    const remaining = admitted.filter(({ record }) => present.has(record.subject));
    this.obstacle = await this.disableLeavers(gone, accountsOf(remaining), admitted);
    await this.syncGroups(remaining);
  }

  /** Returns what keeps some of them in. */
  private async disableLeavers(
    gone: readonly string[],
    here: ReadonlySet<string>,
    links: readonly Link[],
  ): Promise<LeaverTrouble | undefined> {
    const { directory, accounts } = this.parts;
    const { presence } = this;
    presence.retain(new Set([...gone, ...here]));
    for (const id of here) await presence.review(id, (review) => review.keeps('access'));
    const leavers: string[] = [];
    for (const id of gone)
      if (await presence.review(id, (review) => review.loses('access'))) leavers.push(id);
    if (presence.isHolding || (leavers.length > 0 && !(await directory.hasPeople()))) {
      this.report(
        'many',
        { missing: gone.length, people: gone.length + here.size },
        // Alerts match the released phrase in parentheses.
        'too many people are missing from the LDAP directory, so no one was disabled. Check base and filter in sign_in.ldap. ' +
          '(Formerly: the directory no longer finds so many people that nobody is disabled.)',
      );
      return 'held';
    }
    let obstacle: LeaverTrouble | undefined;
    for (const accountId of leavers) {
      const own = links.filter((link) => link.accountId === accountId);
      if (!this.job.closed && !(await accounts.disable(accountId, own))) obstacle = 'lastOwner';
    }
    return obstacle;
  }

  /** Checks an account again only after a change, because an account that an admin has disabled stays among these links. */
  private async completeDisabling(links: readonly Link[], profiles: Profiles): Promise<void> {
    const revisions = new Map(links.map(({ accountId }) => [accountId, profiles.get(accountId)?.revision]));
    const changed = links.filter(({ accountId }) => this.checked.get(accountId) !== revisions.get(accountId));
    try {
      await this.parts.accounts.completeDisabling(changed);
      this.checked = revisions;
    } catch (err) {
      this.report(
        'disabling',
        { err },
        'could not check who disabled the people missing from the LDAP directory',
      );
    }
  }

  private async syncGroups(links: readonly Link[]): Promise<void> {
    const { directory, outsideGroups } = this.parts;
    if (!directory.groups || Object.keys(directory.rules).length === 0) return;
    const all = [...accountsOf(links)];
    this.grants.retain(new Set(all));
    const start = this.cursor < all.length ? this.cursor : 0;
    this.cursor = start + groupsPerRound;
    const due = all.slice(start, this.cursor);
    const subjectsOf = (id: string) =>
      links.flatMap(({ accountId, record }) => (accountId === id ? [record.subject] : []));
    try {
      const found = await directory.groups(due.flatMap(subjectsOf));
      const profiles = await this.profilesOf(due);
      for (const accountId of due) {
        const subjects = subjectsOf(accountId);
        if (this.job.closed || !subjects.every((one) => found.has(one))) continue;
        const groups = subjects.flatMap((one) => found.get(one) ?? []);
        const person = { accountId, source: directoryId, sourceName: directory.name, groups };
        await this.grants.review(accountId, async (review) => {
          if (profiles.get(accountId)?.record.state === 'active')
            await outsideGroups.refresh(person, directory.rules, review);
        });
      }
    } catch (err) {
      // A failed round would forget who is missing, and leavers would stay.
      this.report(
        'groups',
        { err },
        'could not update roles, channels and teams from the LDAP directory, so they are unchanged',
      );
    }
  }

  private async profilesOf(accountIds: readonly string[]): Promise<Profiles> {
    const profiles = await read(
      this.parts.context.store,
      accountIds.map((id) => tables.profile.at(id)),
    );
    return new Map(accountIds.map((id, i) => [id, profiles[i]]));
  }

  /** Everybody with an account through the directory. */
  private async people(): Promise<readonly Link[]> {
    const found: Link[] = [];
    for await (const page of readRowPages(this.parts.context.store, signInTables.link.range(), together))
      found.push(...page.filter(({ record }) => record.issuer === directoryId).map(toLink));
    return found;
  }

  private report(trouble: string, details: object, message: string): void {
    const { elapsed, logger } = this.parts.context;
    const now = elapsed();
    if (this.reported?.trouble === trouble && now < this.reported.until) return;
    this.reported = { trouble, until: now + reportEvery };
    logger.error(details, message);
  }
}

function accountsOf(links: readonly Link[]): ReadonlySet<string> {
  return new Set(links.map(({ accountId }) => accountId));
}
