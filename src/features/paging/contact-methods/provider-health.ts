import type { Core } from '../../../chat/chat-host.js';
import type { Time } from '../../../chat/context/types.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import type {
  PagingSettings,
  PagingStatus,
  ProviderState,
  WatchedProvider,
} from '../../../model/content/contact-methods.js';
import { contactKinds, type ContactKind } from '../../../model/content/urgent-timeline.js';
import { timeoutSignal } from '../../../platform/jobs/timeout-signal.js';
import { day, minute } from '../../../platform/time/durations.js';
import type { ChangeBatch } from '../../../storage/kv/store.js';
import { countWithin, isPhone, isReserveOnly, workspace, workspaceLimit } from './budget-rules.js';
import type { Budget } from './budget.js';
import { noteServer, readAllRecipients, readPagingSettings, type Recipient } from './contact-rows.js';
import type { PagingFailure, PagingProviders } from './paging-providers.js';
import { contactTables, type ProviderRecord, type UsageRecord } from './tables.js';

/** Consecutive failures that make an outage. */
const minFailures = 2;
/** Milliseconds without another try after which a failure says nothing about the present. */
const failureLifetime = 6 * 3_600_000;
/** Milliseconds in which the same failure isn't written again. */
const rewriteDelay = 60_000;
/** Milliseconds that a provider has for a check, while an owner waits. */
const checkTimeout = 4_000;

const watched = [contactTables.contacts, contactTables.settings, contactTables.usage, contactTables.provider];

type Facts = {
  readonly settings: PagingSettings;
  readonly kinds: readonly {
    readonly kind: ContactKind;
    readonly peopleCount: number;
    readonly usage: UsageRecord | undefined;
    readonly failure: ProviderRecord | undefined;
  }[];
};

type Dependencies = Pick<Core, 'context' | 'isMyTurn'> & {
  readonly providers: PagingProviders;
  readonly budget: Budget;
};

/** Stores what any node learns about the providers. The leader follows it for the health conditions (G17). */
export class ProviderHealth {
  readonly ignoresMessages = true;
  private readonly job: SingletonJob;
  private facts: Facts | undefined;
  private isStale = true;

  constructor(private readonly dependencies: Dependencies) {
    this.job = new SingletonJob(dependencies, {
      name: 'paging_health',
      interval: 1_000,
      run: async () => {
        // Otherwise the warning would last until the next page.
        for (const budget of contactKinds.map((kind) => dependencies.budget.ofProvider(kind)))
          if (budget.isLow) budget.refresh(minute);
        if (!this.isStale) return;
        this.isStale = false;
        const recipients = await readAllRecipients(dependencies.context.store);
        this.facts = await this.readFacts(recipients);
        await this.noteServers(recipients);
      },
      onError: () => (this.isStale = true),
      onSkip: () => {
        this.facts = undefined;
        this.isStale = true;
      },
    });
  }

  /** From memory. Empty unless this node leads. */
  get current(): readonly WatchedProvider[] {
    if (!this.facts) return [];
    const { settings, providers } = this.statusOf(this.facts);
    return providers.map((one) => {
      const { kind, sentCount } = one;
      if (!isPhone(kind)) return { ...one, isLow: this.dependencies.budget.ofProvider(kind).isLow };
      const most = workspaceLimit(settings, kind);
      return { ...one, isLow: isReserveOnly({ left: most - sentCount, most }) };
    });
  }

  start(): void {
    this.job.start();
  }

  /** Undefined: the feed has missed changes. */
  take(batch: ChangeBatch | undefined): void {
    this.isStale ||= !batch || batch.changes.some(({ key }) => watched.some((table) => table.has(key)));
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  /** Checks no permission. */
  async status(): Promise<PagingStatus> {
    return this.statusOf(await this.readFacts());
  }

  /** Everybody may ask, so it has no error texts, and doesn't read all people's methods to count them. */
  async states(): Promise<ReadonlyMap<ContactKind, ProviderState>> {
    const { providers } = this.statusOf(await this.readFacts([]));
    return new Map(providers.map(({ kind, state }) => [kind, state]));
  }

  /** For new settings. If nobody uses a kind yet, its first verification code is the check. */
  async check(kinds: readonly ContactKind[]): Promise<void> {
    const { context, providers } = this.dependencies;
    const used = new Set((await readAllRecipients(context.store)).map(({ method }) => method.kind));
    const checkOne = async (kind: ContactKind): Promise<void> => {
      for (let tries = 0; tries < minFailures; tries += 1) {
        const failure = await providers.check?.(kind, timeoutSignal(checkTimeout));
        if (!failure) return;
        await this.note(kind, failure);
      }
    };
    await Promise.all(kinds.filter((kind) => used.has(kind)).map(checkOne));
  }

  /** `failure` undefined: a send has worked. One person's bad address is shown to admins, but is no outage. */
  async note(kind: ContactKind, failure: PagingFailure | undefined): Promise<void> {
    const { store, now } = this.dependencies.context;
    const place = contactTables.provider.at(kind);
    await transact(store, async (tx) => {
      const last = (await tx.readRow(place))?.record;
      tx.useReserve();
      if (!failure) {
        if (last && last.failures > 0) tx.put(place, { ...last, failures: 0, isRejected: false });
        return;
      }
      if (failure.status === 'bad-address') {
        // It must not replace the cause of an outage.
        if (!last?.failures)
          tx.put(place, { failures: 0, isRejected: false, cause: failure.cause, time: now() });
        return;
      }
      const age = last ? Math.abs(now() - last.time) : Infinity;
      const before = last && age < failureLifetime ? last.failures : 0;
      // A timeout doesn't show that the credentials have been fixed.
      const isRejected = failure.status === 'misconfigured' || last?.isRejected === true;
      if (before >= minFailures && age < rewriteDelay && isRejected === last?.isRejected) return;
      tx.put(place, { failures: before + 1, isRejected, cause: failure.cause, time: now() });
    });
  }

  /** Binds the topics that name no ntfy server to the present one, so that a change of it is noticed. */
  private async noteServers(recipients: readonly Recipient[]): Promise<void> {
    const { context, providers } = this.dependencies;
    const server = providers.ntfyUrl;
    if (server === undefined) return;
    for (const { accountId, method } of recipients)
      await noteServer(context.store, accountId, method, server);
  }

  private async readFacts(counted?: readonly Recipient[]): Promise<Facts> {
    const { store } = this.dependencies.context;
    const settings = await readPagingSettings(store);
    const recipients = counted ?? (await readAllRecipients(store));
    const rows = await read(
      store,
      contactKinds.map(
        (kind) => [contactTables.usage.at(workspace, kind), contactTables.provider.at(kind)] as const,
      ),
    );
    const kinds = contactKinds.map((kind, i) => ({
      kind,
      peopleCount: new Set(recipients.flatMap((one) => (one.method.kind === kind ? one.accountId : []))).size,
      usage: rows[i]?.[0]?.record,
      failure: rows[i]?.[1]?.record,
    }));
    return { settings, kinds };
  }

  private statusOf({ settings, kinds }: Facts): PagingStatus {
    const { context, providers } = this.dependencies;
    const now = context.now();
    return {
      settings,
      providers: kinds.map(({ kind, peopleCount, usage, failure }) => {
        const sentCount = countWithin(usage, now, day);
        const isLimited = isPhone(kind) && sentCount >= workspaceLimit(settings, kind);
        const isConfigured = providers.kinds.includes(kind);
        return {
          kind,
          peopleCount,
          sentCount,
          state: isConfigured
            ? (problemOf(failure, now) ?? (isLimited ? 'limited' : 'ready'))
            : 'notConfigured',
          callsBack: isConfigured && providers.callsBack(kind),
          ...(failure && { lastError: { text: failure.cause, time: failure.time } }),
        };
      }),
    };
  }
}

function problemOf(failure: ProviderRecord | undefined, now: Time): ProviderState | undefined {
  if (!failure) return undefined;
  if (failure.isRejected) return 'rejected';
  return failure.failures >= minFailures && Math.abs(now - failure.time) < failureLifetime
    ? 'failing'
    : undefined;
}
