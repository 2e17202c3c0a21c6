import { idOfCode, newSecretCode } from '../../../chat/auth/secrets/secret-code.js';
import type { Core } from '../../../chat/chat-host.js';
import type { Time } from '../../../chat/context/types.js';
import { staffReader } from '../../../chat/service/staff-reader.js';
import type { Actor } from '../../../chat/service/staff.js';
import { missingData } from '../../../chat/store-access/import-state.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { tryTransact } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import type { ScimStatus, ScimTrouble } from '../../../model/scim.js';
import { Job } from '../../../platform/jobs/job.js';
import { day, minute } from '../../../platform/time/durations.js';
import type { Store } from '../../../storage/kv/store.js';
import { scimLimits } from './limits.js';
import { scimTables, type ActivityRecord } from './tables.js';

/** How long each kind of trouble is reported, or for `quiet`, after how long. */
const periods = { failing: day, spared: 7 * day, quiet: 30 * day };

/** Lets secret scanners recognize a token. */
const prefix = 'hfscim_';

const noActivity: ActivityRecord = {
  requestTime: 0,
  errorTime: 0,
  error: '',
  isFailing: false,
  failed: [],
  failTimes: [],
};

/** `subjects`: hashes for the user or group that a change was about. */
export type Outcome =
  | { readonly kind: 'read' }
  | { readonly kind: 'change'; readonly subjects?: readonly string[] }
  | { readonly kind: 'error'; readonly text: string; readonly subject?: string | undefined };

/** The token, and what admins learn about its use. */
export class ScimAccess {
  /** Keeps `troubles` current on this node. */
  readonly job: Job;
  /** For the health conditions. */
  troubles: readonly ScimTrouble[] = [];

  constructor(private readonly parts: Pick<Core, 'context' | 'service'>) {
    const { store, jobObserver } = parts.context;
    this.job = new Job({
      name: 'scim_health',
      observer: jobObserver,
      interval: minute,
      run: async () => void (this.troubles = (await this.describe(store)).troubles),
      onError: () => undefined,
    });
  }

  /** Replaces any earlier token. Only for owners, because the token can disable admins. */
  async createToken(actor: Actor): Promise<string> {
    const token = prefix + newSecretCode(this.parts.context.random).code;
    await this.setHash(actor, idOfCode(token));
    return token;
  }

  /** Returns whether there was a token. `actor` undefined: a rotation of the secrets. Provisioned people stay. */
  async revokeToken(actor: Actor | undefined): Promise<boolean> {
    if (!actor && !(await readRow(this.parts.context.store, scimTables.token.at()))) return false;
    return this.setHash(actor, '');
  }

  /** Reads the store each time, so a revoked token stops working at once on every node. */
  async check(token: string): Promise<'valid' | 'former' | 'unknown'> {
    const { context } = this.parts;
    const stored = (await readRow(context.store, scimTables.token.at()))?.record;
    // A provider gives up on a change after 401.
    if (!stored && token.startsWith(prefix) && context.mayLackData?.()) throw missingData();
    const hash = idOfCode(token);
    return hash === stored?.hash ? 'valid' : hash === stored?.formerHash ? 'former' : 'unknown';
  }

  /** Throws ADMINISTRATORS_ONLY. */
  async status(actor: Actor): Promise<ScimStatus> {
    const { store } = this.parts.context;
    const status = await this.describe(staffReader(store, actor));
    const [users, groups] = [
      await store.count(scimTables.user.range()),
      await store.count(scimTables.group.range()),
    ];
    return { ...status, users, groups };
  }

  /** Writes about once a minute while nothing changes. Never throws: the request has its own outcome. */
  async note(outcome: Outcome): Promise<void> {
    const { store, now, logger } = this.parts.context;
    try {
      await tryTransact(store, async (tx) => {
        const before = (await readRow(store, scimTables.activity.at()))?.record ?? noActivity;
        const time = now();
        const after = activityAfter(before, outcome, time);
        const isNews =
          after.error !== before.error ||
          after.isFailing !== before.isFailing ||
          after.failed.join() !== before.failed.join();
        if (!isNews && time < before.requestTime + minute) return;
        if (outcome.kind === 'error') logger.warn({}, 'a SCIM request failed. See "holdfast admin scim".');
        tx.put(scimTables.activity.at(), after, {
          erase: after.error !== before.error && before.error !== '',
        });
        tx.useReserve();
      });
    } catch (err) {
      logger.warn({ err }, 'the outcome of a SCIM request could not be stored');
    }
  }

  private async setHash(actor: Actor | undefined, hash: string): Promise<boolean> {
    return this.parts.service.change({
      reads: [scimTables.token.at()],
      apply: (tx, [row]) => {
        if (actor) tx.staff.requireOwner(actor);
        const { hash: old = '', formerHash = '' } = row?.record ?? {};
        if (old === hash) return false;
        tx.put(scimTables.token.at(), { hash, formerHash: old || formerHash, createTime: tx.now });
        tx.log(actor, { action: hash === '' ? 'scim.token-revoke' : 'scim.token' });
        return true;
      },
    });
  }

  private async describe(reader: Pick<Store, 'read'>): Promise<Omit<ScimStatus, 'users' | 'groups'>> {
    const [token, activity, refusals] = await read(reader, [
      scimTables.token.at(),
      scimTables.activity.at(),
      scimTables.spared.range(),
    ]);
    const isWithin = (time: Time, period: number) => this.parts.context.now() < time + period;
    const recent = refusals.filter(({ record }) => isWithin(record.time, periods.spared));
    const profiles = await read(
      reader,
      recent.map(({ parts }) => tables.profile.at(...parts)),
    );
    const spared = profiles.flatMap((one) => (one?.record.state === 'active' ? [one.record.username] : []));
    const { requestTime, errorTime, error, isFailing, failTimes } = activity?.record ?? noActivity;
    const tokenTime = token?.record.hash ? token.record.createTime : 0;
    const troubles: ScimTrouble[] = [];
    if (spared.length > 0) troubles.push('spared');
    if (isWithin(isFailing ? errorTime : (failTimes.at(-1) ?? -Infinity), periods.failing))
      troubles.push('failing');
    if (tokenTime > 0 && !isWithin(Math.max(tokenTime, requestTime), periods.quiet)) troubles.push('quiet');
    return { tokenTime, requestTime, errorTime, error, spared, troubles };
  }
}

/** A failed change stays a failure until the same user or group is changed, because a provider goes on with the others. */
function activityAfter(before: ActivityRecord, outcome: Outcome, time: Time): ActivityRecord {
  const isRecent = (then: Time) => time < then + periods.failing;
  const all = before.failed.map((subject, i) => [subject, before.failTimes[i] ?? 0] as const);
  const failures = new Map(all.filter(([, then]) => isRecent(then)));
  let isFailing = before.isFailing && outcome.kind !== 'change' && isRecent(before.errorTime);
  if (outcome.kind === 'change') for (const subject of outcome.subjects ?? []) failures.delete(subject);
  if (outcome.kind === 'error') {
    if (outcome.subject === undefined) isFailing = true;
    else {
      failures.delete(outcome.subject);
      failures.set(outcome.subject, time);
    }
  }
  return {
    ...before,
    ...(outcome.kind === 'error' && { errorTime: time, error: outcome.text }),
    requestTime: time,
    isFailing,
    failed: [...failures.keys()].slice(-scimLimits.failures),
    failTimes: [...failures.values()].slice(-scimLimits.failures),
  };
}
