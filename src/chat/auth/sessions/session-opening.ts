import { breakGlassLimits } from '../../../model/break-glass.js';
import type { Key, Store } from '../../../storage/kv/store.js';
import type { ChatContext } from '../../context/chat-context.js';
import { confirmedTime } from '../../context/confirmed-time.js';
import type { Account, Caller, Session, Time } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import { accountView, callerAccount } from '../../people/account-lookup.js';
import { requireMember } from '../../people/restrictions.js';
import { tables } from '../../tables/tables.js';
import type { SignInLog } from '../../service/sign-in-log.js';
import { read } from '../../store-access/read-rows.js';
import { transact, type Transaction } from '../../store-access/transaction.js';
import type { AccountRecord } from '../../tables/account-tables.js';
import type { SessionRecord } from '../../tables/session-tables.js';
import type { SecondStep, StepOwner } from '../second-factor/second-step.js';
import type { DeviceInUse, KnownDevices } from './known-devices.js';
import { lifetime, noDevice } from './session-renewal.js';
import { newSessionToken } from './session-token.js';
import { viewOf } from './session-views.js';
import { requireDeviceName } from './sessions.js';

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
  readonly also?: (tx: Transaction) => Promise<void>;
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
export type NewDevice = { readonly accountId: string; readonly sessionId: string };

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
    private readonly onNewDevice: (opened: NewDevice) => Promise<void>,
  ) {}

  /**
   * Throws ACCOUNT_DISABLED, CREDENTIALS_WRONG if the proof no longer holds, SecondStepNeeded, or the reason why the second
   * factor was refused.
   */
  async open(owner: ProvenOwner): Promise<OpenedSession> {
    const { accountId, folded, deviceName, address, breakGlass } = owner;
    const { store } = this.context;
    const { opened, hasEnded, newSessionId } = await transact(store, async (tx) => {
      const [[profile, current], sessions] = await Promise.all([
        read(store, [tables.profile.at(accountId), tables.account.at(folded)]),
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
      tx.check(profile, profile);
      const standing = { silenced: current.record.silenced, guest: current.record.role === 'guest' };
      const session = newSessionToken(accountId, this.context.random);
      const createTime = this.context.now();
      const expireTime = createTime + (breakGlass ? breakGlassLimits.sessionLifetime : lifetime);
      const surplus = this.surplus(sessions);
      const { username } = current.record;
      const step = await this.step.pass(tx, owner, current.record).catch((error: unknown) => {
        const isWrong = error instanceof ChatError && error.code === 'PERMISSION_DENIED';
        if (isWrong) this.log.note({ outcome: 'wrong', accountId, username, address });
        throw error;
      });
      const [device] = await Promise.all([this.arrive(tx, owner, sessions.length === 0), owner.also?.(tx)]);
      for (const old of surplus) tx.delete(old);
      const record = { deviceName, createTime, expireTime, breakGlass, ...standing, ...device };
      tx.put(tables.session.at(accountId, session.sessionId), { ...record, scope: '' });
      tx.useReserve();
      const { device: remembered, recoveryCodes } = step;
      const account = accountView(current.record, createTime);
      return {
        opened: { token: session.token, account, expireTime, remembered, recoveryCodes },
        hasEnded: surplus.length > 0,
        newSessionId: device.isNew ? session.sessionId : undefined,
      };
    });
    const { username } = opened.account;
    if (hasEnded) this.ended();
    this.log.note({ outcome: 'right', accountId, username, address });
    if (newSessionId !== undefined) await this.onNewDevice({ accountId, sessionId: newSessionId });
    return opened;
  }

  /** Throws SESSION_ENDED. */
  async openOnCallToken(
    caller: Caller,
    deviceName: string,
  ): Promise<{ readonly token: string; readonly session: Session }> {
    const { store, random, now } = this.context;
    const { accountId } = caller;
    requireMember(caller);
    requireDeviceName(deviceName);
    const { token, sessionId } = newSessionToken(accountId, random);
    const { record, hasEnded } = await transact(store, async (tx) => {
      // The commit checks the caller's session, so whatever ends all sessions also ends this one.
      const [own, { account }, sessions] = await Promise.all([
        tx.readRow(tables.session.at(accountId, caller.sessionId)),
        callerAccount(store, accountId),
        allSessions(store, accountId),
      ]);
      if (!own) throw new ChatError('SESSION_ENDED');
      const createTime = now();
      const record = {
        ...noDevice,
        deviceName,
        createTime,
        expireTime: createTime + lifetime,
        silenced: account.record.silenced,
        guest: account.record.role === 'guest',
        client: 'program',
        scope: '',
        onCallToken: true,
      } as const;
      const surplus = this.surplus(sessions);
      for (const old of surplus) tx.delete(old);
      tx.put(tables.session.at(accountId, sessionId), record);
      return { record, hasEnded: surplus.length > 0 };
    });
    if (hasEnded) this.ended();
    return { token, session: viewOf({ ...record, id: sessionId }, caller) };
  }

  /** Notes the device, and returns what the session says about it. */
  private async arrive(
    tx: Transaction,
    { accountId, deviceName, device, address }: ProvenOwner,
    isFirst: boolean,
  ) {
    if (!device) return noDevice;
    const { name, isNew } = await this.devices.arrive(tx, accountId, deviceName, device, isFirst);
    const { client, browser, system } = device;
    return { client, browser, system, address, device: name, isNew };
  }

  /** Expired sessions, and the least recently used ones if a new session would exceed the limit. */
  private surplus(all: readonly StoredSession[]): StoredSession[] {
    const now = confirmedTime(this.context);
    const sessions = all.toSorted((a, b) => a.expireTime - b.expireTime || a.createTime - b.createTime);
    const live = sessions.filter((session) => session.expireTime > now);
    const expired = sessions.filter((session) => session.expireTime <= now);
    const oldest = live.slice(0, Math.max(0, live.length - maxSessions + 1));
    return [...expired, ...oldest].slice(0, 500);
  }
}

type StoredSession = SessionRecord & { readonly id: string; readonly key: Key };

/** All sessions of an account, also expired ones. */
export async function allSessions(store: Pick<Store, 'read'>, accountId: string): Promise<StoredSession[]> {
  const [rows] = await read(store, [tables.session.range(accountId)]);
  return rows.map(({ parts: [, id], key, record }) => ({ id, key, ...record }));
}
