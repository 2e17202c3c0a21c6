import { withLocalReads } from '../../storage/kv/read-barrier.js';
import { RateLimit, type Rate } from '../concurrency/rate-limit.js';
import type { ChatContext } from '../context/chat-context.js';
import { tables } from '../tables/tables.js';
import type { ServiceStore } from './service-store.js';
import type { AuditNote } from './service-transaction.js';

/** Milliseconds for which sign-ins are collected before they are written. */
const gathered = 500;
/** Maximum number of waiting entries. Further sign-ins are only counted. */
const maxWaiting = 200;
/**
 * Maximum rate of entries per node. During a flood of wrong passwords, the log grows by 240 entries a day,
 * and one entry has the number of the others.
 */
const rates: Readonly<Record<SignIn['outcome'], Rate>> = {
  right: { burst: 5_000, perMinute: 60 },
  wrong: { burst: 500, perMinute: 1 / 6 },
};

export type SignIn = {
  readonly outcome: 'right' | 'wrong';
  /** Only for existing accounts, because other text typed as a username may be a password. */
  readonly accountId: string;
  readonly username: string;
  readonly address: string;
};

type Waiting = { readonly signIn: SignIn; count: number };

/**
 * Records successful and failed sign-ins in the audit log. Logins don't wait for it, and the rate is limited.
 */
export class SignInLog {
  private readonly waiting = new Map<string, Waiting>();
  private readonly limits: Readonly<Record<SignIn['outcome'], RateLimit>>;
  private readonly skipped = { right: 0, wrong: 0 };
  private timer: NodeJS.Timeout | undefined;
  private writing: Promise<void> = Promise.resolve();

  constructor(
    private readonly context: Pick<ChatContext, 'now' | 'logger'>,
    private readonly service: ServiceStore,
  ) {
    const { now } = context;
    this.limits = { right: new RateLimit(rates.right, now), wrong: new RateLimit(rates.wrong, now) };
  }

  note(signIn: SignIn): void {
    const { outcome, accountId, address } = signIn;
    const name = `${outcome} ${accountId} ${address}`;
    const known = this.waiting.get(name);
    if (known) known.count += 1;
    else if (this.waiting.size >= maxWaiting || this.limits[outcome].delay('') > 0)
      this.skipped[outcome] += 1;
    else {
      this.limits[outcome].take('');
      this.waiting.set(name, { signIn, count: 1 });
      this.timer ??= setTimeout(() => void this.write(), gathered);
    }
  }

  /** Writes all waiting entries. */
  async close(): Promise<void> {
    await this.write();
  }

  private async write(): Promise<void> {
    clearTimeout(this.timer);
    this.timer = undefined;
    const entries = [...this.waiting.values()].map(entryOf);
    this.waiting.clear();
    if (entries.length > 0) {
      for (const outcome of ['right', 'wrong'] as const) {
        const count = this.skipped[outcome];
        this.skipped[outcome] = 0;
        if (count > 0) entries.push({ action: actions[outcome], subject: 'others', count });
      }
      this.writing = this.writing.then(async () => this.append(entries));
    }
    await this.writing;
  }

  private async append(entries: readonly AuditNote[]): Promise<void> {
    try {
      // The commit checks what was read. etcd confirms one read at a time, so a quorum read would delay the next login.
      await withLocalReads(async () =>
        this.service.change({
          apply: (tx) => {
            for (const entry of entries) tx.log(undefined, entry, tables.signInLog);
          },
        }),
      );
    } catch (error) {
      this.context.logger.warn(
        { err: error, entries: entries.length },
        'could not write some sign-ins to the audit log',
      );
    }
  }
}

const actions = { right: 'sign-in', wrong: 'sign-in.refused' } as const;

function entryOf({ signIn, count }: Waiting): AuditNote {
  const { outcome, accountId, username, address } = signIn;
  const subject = { subjectId: accountId, subject: username };
  const entry = { action: actions[outcome], address, count, ...subject };
  return outcome === 'right' ? { ...entry, by: 'account', actorId: accountId, actor: username } : entry;
}
