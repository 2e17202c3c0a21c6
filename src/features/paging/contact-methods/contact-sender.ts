import { setMaxListeners } from 'node:events';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { ContactKind, DeliveryResult } from '../../../model/content/urgent-timeline.js';
import { minute } from '../../../platform/time/durations.js';
import type { Notices } from '../notices/notices.js';
import { isPhone } from './budget-rules.js';
import type { Budget } from './budget.js';
import { readContacts, updateMethod, type Recipient } from './contact-rows.js';
import type { OutgoingPage, PageState, PagingProviders, SendResult } from './paging-providers.js';
import type { ProviderHealth } from './provider-health.js';
import type { StoredMethod } from './tables.js';

export type PageWords = Omit<OutgoingPage, 'kind' | 'address' | 'language'>;

export const brokenNotice = { kind: 'contact-broken', conversationId: '' } as const;

type Dependencies = {
  readonly context: ChatContext;
  readonly providers: PagingProviders;
  readonly budget: Budget;
  readonly health: ProviderHealth;
  readonly notices: Notices;
};

export function resultOf({ status }: SendResult): DeliveryResult {
  return status === 'accepted' ? status : status === 'bad-address' ? 'refused' : 'failed';
}

/** Hands texts to the providers, and learns from the responses whether a provider or one person's method is broken. */
export class ContactSender {
  private readonly closing = new AbortController();

  constructor(private readonly dependencies: Dependencies) {
    // Each request to a provider listens.
    setMaxListeners(0, this.closing.signal);
  }

  get signal(): AbortSignal {
    return this.closing.signal;
  }

  close(): void {
    this.closing.abort();
  }

  /** Checks no limit, and never throws. */
  async send(to: Recipient, words: PageWords): Promise<SendResult> {
    const { context, providers, budget, health } = this.dependencies;
    const { accountId, language, method } = to;
    const { kind, address } = method;
    const result = await providers.send({ ...words, kind, address, language }, this.signal);
    // Closing fails the request, which says nothing about the provider.
    if (this.signal.aborted) return result;
    if (result.status !== 'accepted' && result.isThrottled)
      budget.ofProvider(kind).noteRefusal(result.retryAfter);
    // A first notification doesn't wait for the quota, so this is how admins learn that it runs low.
    if (words.purpose === 'page') budget.ofProvider(kind).refresh(minute);
    try {
      if (result.status === 'bad-address')
        await this.setState(accountId, method, result.optedOut ? 'stopped' : 'broken');
      else if (result.status === 'accepted') {
        // Twilio accepts a text that it can't deliver, and reports the failure later.
        const isUnreported = words.purpose === 'test' && !providers.callsBack(kind);
        if (!isPhone(kind) || isUnreported) await health.note(kind, undefined);
        if (!isPhone(kind) || words.purpose === 'test') await this.setState(accountId, method, 'ready');
        // A crash during an earlier recovery may have left the notice.
        if (words.purpose === 'test' && (await this.dependencies.notices.has(accountId, brokenNotice.kind)))
          await this.withdrawNotice(accountId);
      } else {
        context.logger.warn({ kind, cause: result.cause }, 'a paging provider did not accept a request');
        await health.note(kind, result);
      }
    } catch (err) {
      context.logger.warn({ err, kind }, "could not store a paging provider's response");
    }
    return result;
  }

  /** For a state that a provider reports after it has accepted a send. */
  laterResultOf(kind: ContactKind, { status }: PageState): DeliveryResult {
    if (status === 'pending') return 'accepted';
    // A call that ends without a key has probably reached voicemail, unless it couldn't ask for a key.
    if (status === 'delivered' && kind === 'voice' && this.dependencies.providers.callsBack(kind))
      return 'noAnswer';
    if (status === 'delivered' || status === 'acknowledged') return 'delivered';
    return status === 'unanswered' ? 'noAnswer' : 'undelivered';
  }

  /**
   * Takes what a provider reports later. A phone that is switched off is nobody's fault. `reported`: the kind of a method
   * that may not be stored yet, because its verification code is still on its way.
   */
  async noteState(
    accountId: string,
    methodId: string,
    state: PageState,
    reported?: ContactKind,
  ): Promise<void> {
    const { context, health } = this.dependencies;
    const method = (await readContacts(context.store, accountId)).methods.find(({ id }) => id === methodId);
    const kind = method?.kind ?? reported;
    if (kind === undefined) return;
    if ('cause' in state) await health.note(kind, state);
    else if (isPhone(kind)) await health.note(kind, undefined);
    if (!method) return;
    if (state.status === 'bad-address')
      await this.setState(accountId, method, state.optedOut ? 'stopped' : 'broken');
    if (state.status === 'delivered' && method.state === 'broken')
      await this.setState(accountId, method, 'ready');
  }

  /** Tells the person when a verified method stops working, and takes that back once all work again. */
  async setState(
    accountId: string,
    method: StoredMethod,
    state: 'ready' | 'broken' | 'stopped',
  ): Promise<void> {
    const { context, notices } = this.dependencies;
    const stays = (one: StoredMethod): boolean =>
      one.state === state || one.state === 'unverified' || (one.state === 'stopped' && state === 'broken');
    if (stays(method)) return;
    // First, because nothing would repeat it once the state is stored.
    if (state !== 'ready')
      await notices.tell([accountId], { ...brokenNotice, id: `${method.id} ${state}`, isPersonal: true });
    await updateMethod(context.store, accountId, method.id, (one) => (stays(one) ? undefined : { state }));
    if (state === 'ready') await this.withdrawNotice(accountId);
  }

  /** Does nothing while one of the person's methods is still broken. */
  async withdrawNotice(accountId: string): Promise<void> {
    const { context, notices } = this.dependencies;
    const { methods } = await readContacts(context.store, accountId);
    if (!methods.some(({ state }) => state === 'broken' || state === 'stopped'))
      await notices.withdraw([accountId], brokenNotice);
  }
}
