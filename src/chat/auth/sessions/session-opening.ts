import { breakGlassLimits } from '../../../model/break-glass.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { Check, Key, Store, Write } from '../../../storage/kv/store.js';
import type { ChatContext } from '../../context/chat-context.js';
import { confirmedTime } from '../../context/confirmed-time.js';
import type { Account, Time } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import { accountView, profileCheck } from '../../people/account-lookup.js';
import type { AccountRecord, SessionRecord } from '../../tables/tables.js';
import { tables } from '../../tables/tables.js';
import type { SignInLog } from '../../service/sign-in-log.js';
import { optimistically, storedRecord } from '../../store-access/optimistic.js';
import { hasSchema } from '../../store-access/schema.js';
import type { SecondStep, StepOwner } from '../second-factor/second-step.js';
import type { DeviceInUse, KnownDevices } from './known-devices.js';
import { encodeSession, lifetime, noDevice } from './session-renewal.js';
import { newSessionToken } from './session-token.js';

const maxSessions = 100;

/** Somebody who has proven to be the owner of an account. */
export type ProvenOwner = StepOwner & {
  readonly deviceName: string;
  /** IP address of the caller, for the audit log. */
  readonly address: string;
  /** Whether the proof still holds for the account as it is now. */
  readonly holds: (account: AccountRecord) => boolean;
  /** What the person uses. Default: unknown. */
  readonly device?: DeviceInUse | undefined;
  /** Opens a short, restricted session. Default: false. */
  readonly breakGlass?: boolean;
  /** What the commit that opens the session also checks and writes in the account's partition. */
  readonly also?: () => Promise<{ readonly checks: readonly Check[]; readonly writes: readonly Write[] }>;
};

export type OpenedSession = {
  readonly token: string;
  readonly account: Account;
  readonly expireTime: Time;
  /** What this device should keep, so that it is not asked for the second factor; '': nothing new. */
  readonly remembered: string;
  /** New recovery codes, if the login has set up a second factor. */
  readonly recoveryCodes: readonly string[];
};

/** A session on a device on which the account was not used before. */
export type NewDevice = { readonly accountId: string; readonly username: string; readonly sessionId: string };

/** Opens a session for somebody who has proven who they are, once the second factor is there as well. */
export class SessionOpening {
  constructor(
    private readonly context: ChatContext,
    private readonly log: Pick<SignInLog, 'note'>,
    /** Call this after sessions have been ended. */
    private readonly ended: () => void,
    private readonly step: Pick<SecondStep, 'pass'>,
    private readonly devices: Pick<KnownDevices, 'arrive'>,
    /** Must not throw. */
    private readonly onNewDevice: (opened: NewDevice) => void,
  ) {}

  /**
   * Throws ACCOUNT_DISABLED, CREDENTIALS_WRONG if the proof no longer holds, SecondStepNeeded, or the reason why the second
   * factor was refused.
   */
  async open(owner: ProvenOwner): Promise<OpenedSession> {
    const { accountId, folded, deviceName, address, breakGlass } = owner;
    const { store } = this.context;
    return optimistically(async () => {
      const [{ profile, current }, sessions] = await Promise.all([
        this.bothRecords(accountId, folded),
        allSessions(store, accountId),
      ]);
      // Disabling and enabling an account change its two records one after the other.
      if (profile?.record.state === 'disabled' || current?.record.state === 'disabled') {
        throw new ChatError('ACCOUNT_DISABLED');
      }
      const isActive = profile?.record.state === 'active' && current?.record.state === 'active';
      if (!isActive || current.record.id !== accountId || !owner.holds(current.record)) {
        throw new ChatError('CREDENTIALS_WRONG');
      }
      const standing = { silenced: current.record.silenced, guest: current.record.role === 'guest' };
      const session = newSessionToken(accountId, this.context.random);
      const createTime = this.context.now();
      const expireTime = createTime + (breakGlass ? breakGlassLimits.sessionLifetime : lifetime);
      const surplus = this.surplus(sessions);
      const { username } = current.record;
      const step = await this.step.pass(owner, current.record).catch((error: unknown) => {
        const isWrong = error instanceof ChatError && error.code === 'PERMISSION_DENIED';
        if (isWrong) this.log.note({ outcome: 'wrong', accountId, username, address });
        throw error;
      });
      const [arrival, also = { checks: [], writes: [] }] = await Promise.all([
        this.arrival(owner, sessions),
        owner.also?.(),
      ]);
      const result = await store.commit({
        reserve: true,
        checks: [profileCheck(accountId, profile), ...step.checks, ...also.checks, ...arrival.checks],
        writes: [
          ...step.writes,
          ...also.writes,
          ...arrival.writes,
          ...surplus.map((key) => ({ type: 'delete' as const, key })),
          {
            type: 'put',
            key: tables.session.key(accountId, session.sessionId),
            value: encodeSession({
              deviceName,
              createTime,
              expireTime,
              breakGlass,
              ...standing,
              ...arrival.fields,
            }),
          },
        ],
      });
      if (!result.ok) return undefined;
      if (surplus.length > 0) this.ended();
      this.log.note({ outcome: 'right', accountId, username, address });
      if (arrival.fields.isNew) this.onNewDevice({ accountId, username, sessionId: session.sessionId });
      const { device: remembered, recoveryCodes } = step;
      const account = accountView(current.record);
      return { token: session.token, account, expireTime, remembered, recoveryCodes };
    });
  }

  /** What the session says about its device. */
  private async arrival(
    { accountId, deviceName, device, address }: ProvenOwner,
    sessions: readonly object[],
  ) {
    if (!device || !(await hasSchema(this.context.store, 3)))
      return { fields: noDevice, checks: [], writes: [] };
    const isFirst = sessions.length === 0;
    const { name, isNew, ...commit } = await this.devices.arrive(accountId, deviceName, device, isFirst);
    const { client, browser, system } = device;
    return { fields: { client, browser, system, address, device: name, isNew }, ...commit };
  }

  /** Both records of an account, read at the same moment. */
  private async bothRecords(accountId: string, folded: string) {
    const requests = [{ key: tables.profile.key(accountId) }, { key: tables.account.key(folded) }];
    const [profiles, accounts] = (await this.context.store.read(requests)).results;
    return {
      profile: storedRecord(profiles?.[0], tables.profile),
      current: storedRecord(accounts?.[0], tables.account),
    };
  }

  /** Expired sessions, and the least recently used ones if a new session would exceed the limit. */
  private surplus(all: readonly StoredSession[]): Key[] {
    const now = confirmedTime(this.context);
    const sessions = all.toSorted((a, b) => a.expireTime - b.expireTime || a.createTime - b.createTime);
    const live = sessions.filter((session) => session.expireTime > now);
    const expired = sessions.filter((session) => session.expireTime <= now);
    const oldest = live.slice(0, Math.max(0, live.length - maxSessions + 1));
    return [...expired, ...oldest].slice(0, 500).map(({ key }) => key);
  }
}

type StoredSession = SessionRecord & { readonly id: string; readonly key: Key };

/** All sessions of an account, also expired ones. */
export async function allSessions(store: Pick<Store, 'read'>, accountId: string): Promise<StoredSession[]> {
  const [entries] = (await store.read([tables.session.range(accountId)])).results;
  return (entries ?? []).map((entry) => ({
    id: sessionIdOf(entry.key),
    key: entry.key,
    ...tables.session.decode(entry.value),
  }));
}

function sessionIdOf(key: Key): string {
  const last = decodeKey(key).at(-1);
  return typeof last === 'string' ? last : '';
}
