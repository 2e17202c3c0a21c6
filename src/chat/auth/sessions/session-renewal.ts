import { day } from '../../../platform/time/durations.js';
import { lruCache } from '../../concurrency/lru-cache.js';
import type { ChatContext } from '../../context/chat-context.js';
import type { Caller, Time } from '../../context/types.js';
import { tryTransact } from '../../store-access/transaction.js';
import type { SessionRow } from './session-reads.js';

/** Of a session of which nothing is known but its name. */
export const noDevice = {
  client: '',
  browser: '',
  system: '',
  address: '',
  device: '',
  isNew: false,
} as const;

/** Minimum time from the last use of a session to its end, in milliseconds. */
export const lifetime = 90 * day;
/** Milliseconds before a failed renewal is tried again. */
const pause = 60 * 60 * 1_000;
/** Milliseconds for which a session keeps an address from which it is no longer used. */
const addressPause = 60 * 60 * 1_000;
/**
 * Maximum number of concurrent renewals. After an upgrade all sessions are due at once, and this must not
 * slow down messages.
 */
const maxRunning = 4;

/**
 * Extends sessions while they are in use, so that they expire `lifetime` after their last use. Writes at most
 * once a day per session, or once an hour if its address changes, in the background. The commit checks that the session is unchanged, so a session
 * that was ended on any node stays ended.
 */
export class SessionRenewal {
  private readonly tried = lruCache<string, number>(50_000);
  private running = 0;

  constructor(private readonly context: ChatContext) {}

  /** Call this with a valid session that is in use. `address`: from where; '' if unknown. */
  use({ sessionId }: Caller, session: SessionRow, address: string): void {
    if (session.record.breakGlass) return;
    const { now, elapsed } = this.context;
    const expireTime = now() + lifetime;
    const last = this.tried.get(sessionId);
    const isElsewhere = address !== '' && address !== session.record.address;
    const isDue = expireTime - session.record.expireTime >= (isElsewhere ? addressPause : day);
    if (!isDue || this.running >= maxRunning) return;
    if (last !== undefined && elapsed() - last < pause) return;
    this.tried.set(sessionId, elapsed());
    void this.renew(session, { expireTime, ...(isElsewhere && { address }) });
  }

  private async renew(
    session: SessionRow,
    change: { readonly expireTime: Time; readonly address?: string },
  ): Promise<void> {
    const { store } = this.context;
    this.running += 1;
    try {
      await tryTransact(store, (tx) => tx.replace(session, { ...session.record, ...change }));
    } catch {
      // The next use of the session tries again.
    } finally {
      this.running -= 1;
    }
  }
}
