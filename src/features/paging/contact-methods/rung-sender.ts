import { KeyedSemaphore } from '../../../chat/concurrency/keyed-semaphore.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { DeliveryResult } from '../../../model/content/urgent-timeline.js';
import { allOf } from '../../messaging/notifications/outbox/attempts.js';
import { callGap, isPhone } from './budget-rules.js';
import type { Budget } from './budget.js';
import { hasMoved, readPagingSettings, type Recipient } from './contact-rows.js';
import { resultOf, type ContactSender } from './contact-sender.js';
import { pageWords } from './contact-texts.js';
import type { ContactTokens } from './contact-tokens.js';
import { keyOf, type LadderName, type LadderRows } from './ladder-rows.js';
import {
  isHeld,
  isUnheard,
  rungAfter,
  rungOf,
  sendingRung,
  withReference,
  withRung,
} from './ladder-rules.js';
import type { OpenPage } from './page-source.js';
import { ntfyReference, type PagingProviders } from './paging-providers.js';
import { replyCodeFor } from './reply-codes.js';
import type { LadderRecord, Rung } from './tables.js';

/** Milliseconds that a held alert waits longer, so that a combined notification quotes a person's message if it has one. */
const alertLag = 1_000;
/** Milliseconds after which held pages stop taking turns, or each would wait out the timeout of a provider that hangs. */
const maxTurnWait = 5_000;

export type RungSenderDependencies = {
  readonly context: ChatContext;
  readonly providers: PagingProviders;
  readonly sender: ContactSender;
  readonly budget: Budget;
  readonly tokens: ContactTokens;
  readonly rows: LadderRows;
};

type NamedLadder = { readonly name: LadderName; readonly ladder: LadderRecord };

/** The person's ladders for other open messages, as the feed has shown them. */
export type OthersOf = (name: LadderName) => readonly NamedLadder[];

type Claim = { readonly rung: Rung; readonly seen: Rung | undefined; readonly sendId: string | undefined };

/** `combined`: the other pages that the send has announced. */
type Outcome = {
  readonly result: DeliveryResult;
  readonly reference?: string;
  readonly retryAfter?: number;
  readonly combined?: readonly NamedLadder[];
};

/** Sends one page by one method. The send comes before its record, so a crash repeats it rather than losing it (G14). */
export class RungSender {
  /** A method's held pages are due together. They take turns, so that the first one finds the others still held. */
  private readonly heldTurns = new KeyedSemaphore(1);

  constructor(
    private readonly dependencies: RungSenderDependencies,
    private readonly othersOf: OthersOf,
  ) {}

  /** `seen`: the rung for which the method was found due. Returns whether the provider has accepted the page. */
  async send(name: LadderName, page: OpenPage, to: Recipient, seen: Rung | undefined): Promise<boolean> {
    const send = async (): Promise<boolean> => this.claimAndSend(name, page, to, seen);
    if (!isHeld(seen)) return send();
    const { context } = this.dependencies;
    const end = context.elapsed() + maxTurnWait;
    const inTurn = async (): Promise<boolean | undefined> => (context.elapsed() < end ? send() : undefined);
    return (await this.heldTurns.run(`${to.accountId} ${to.method.id}`, inTurn)) ?? send();
  }

  private async claimAndSend(
    name: LadderName,
    page: OpenPage,
    to: Recipient,
    seen: Rung | undefined,
  ): Promise<boolean> {
    const { context, providers, sender, rows } = this.dependencies;
    const { id, kind, address } = to.method;
    // Always a new one, because ntfy takes a known ID as an update, which might not ring.
    const sendId = kind === 'ntfy' ? Buffer.from(context.random(8)).toString('hex') : undefined;
    const planned = sendId && ntfyReference(address, sendId);
    const claim: { rung?: Rung | undefined } = {};
    const claimed = await rows.update(name, (ladder) => {
      // Two nodes can both lead for a moment.
      const isFirst = ladder !== undefined && rungOf(ladder, id)?.send === seen?.send;
      claim.rung = isFirst ? sendingRung(ladder, to.method, context.now(), planned) : undefined;
      return ladder && claim.rung && withRung(ladder, claim.rung);
    });
    const { rung } = claim;
    if (!rung || !claimed) return false;
    const outcome = await this.outcomeOf(name, page, to, { rung, seen, sendId });
    const { result, reference, retryAfter, combined = [] } = outcome;
    // The next leader repeats the send.
    if (sender.signal.aborted && result !== 'accepted') return false;
    const isUnsent = result === 'limited' || result === 'queued';
    // A repeat that has to wait says nothing new about whether the person was reached.
    const isPostponed = isUnsent && !isUnheard(rung);
    // Once the ladder has the result, nothing repeats this send, so the timeline comes first.
    await rows.record(name, claimed, kind, result, rung.time);
    const ladder = await rows.update(name, (before) => {
      const current = before && rungOf(before, id);
      if (!before || current?.send !== rung.send) return undefined;
      const next =
        current.state === 'sending' ? rungAfter(before, current, result, context.now(), retryAfter) : current;
      const state = isPostponed && seen && seen.state !== 'sending' ? seen.state : next.state;
      // Waiting must not use up the resends of a lost SMS.
      const send = isUnsent ? rung.send - 1 : rung.send;
      const after = withRung(before, { ...withReference(next, reference, planned), state, send });
      return { ...after, isCounted: before.isCounted || result === 'accepted' };
    });
    await allOf(combined.map(async (other) => this.noteCombined(other, to, reference)));
    // Another node has closed the ladder meanwhile, without knowing of this send.
    if (!ladder && reference !== undefined && combined.length === 0)
      await providers.cancel(kind, reference, sender.signal);
    return result === 'accepted';
  }

  private async outcomeOf(
    name: LadderName,
    page: OpenPage,
    to: Recipient,
    { rung, seen, sendId }: Claim,
  ): Promise<Outcome> {
    const { context, providers, sender, budget, tokens } = this.dependencies;
    const { accountId, method } = to;
    const { kind } = method;
    if (!providers.kinds.includes(kind)) return { result: 'notConfigured' };
    if (method.state === 'stopped') return { result: 'refused' };
    // The page is sent all the same, because only the server's name may have changed.
    const taken = hasMoved(method, providers.ntfyUrl) ? 'undelivered' : 'accepted';
    if (page.muted.has(accountId)) return { result: method.state === 'broken' ? 'refused' : taken };
    const [settings, content] = [await readPagingSettings(context.store), await page.content()];
    const token = await tokens.issue({ ...name, methodId: method.id, send: rung.send });
    const sendClass = content.type === 'drill' ? 'notice' : isUnheard(rung) ? 'first' : 'repeat';
    // A dead leader may have counted its call without making it.
    const most = seen?.state === 'sending' ? 2 : 1;
    const line = { owner: accountId, counter: 'line', most, window: callGap, isQueue: true };
    const grant = await budget.spend(to, sendClass, settings, kind === 'voice' ? [line] : []);
    if ('wait' in grant) {
      const lag = content.type === 'message' && content.isAlert ? alertLag : 0;
      return { result: grant.isQueued ? 'queued' : 'limited', retryAfter: grant.wait + lag };
    }
    // While the budget lasts, a page that has only waited for the line gets its own call.
    const combines = sendClass === 'first' && isPhone(kind) && (kind === 'sms' || grant.isLow);
    const combined = combines ? await this.heldOthers(name, method.id) : [];
    const callsBack = providers.callsBack(kind);
    const words = pageWords(to, content, {
      withText: settings.withText && to.withText,
      callsBack,
      replyCode: kind === 'sms' && callsBack ? await replyCodeFor(context, accountId, name.page) : '',
      // A page from somebody whom the person blocks has no references.
      others: this.othersOf(name).filter(({ ladder }) =>
        ladder.rungs.some((one) => one.reference !== '' || isHeld(one)),
      ).length,
      combined: combined.length,
    });
    const sent = await sender.send(to, {
      ...words,
      token,
      tag: keyOf(name),
      id: sendId,
    });
    if (sent.status === 'accepted') return { result: taken, reference: sent.reference, combined };
    await grant.refund();
    return { result: resultOf(sent), retryAfter: sent.retryAfter ?? 0 };
  }

  private async heldOthers(name: LadderName, methodId: string): Promise<readonly NamedLadder[]> {
    // The feed may not have shown yet that a page is held, or that it was combined.
    const others = await allOf(
      this.othersOf(name).map(async (other) => {
        const ladder = await this.dependencies.rows.read(other.name);
        return ladder && isHeld(rungOf(ladder, methodId)) ? [{ name: other.name, ladder }] : [];
      }),
    );
    return others.flat();
  }

  /** The page gets the reference too, so that polling tells it if the send is lost. Until then, it stays due. */
  private async noteCombined(
    { name, ladder }: NamedLadder,
    { method }: Recipient,
    reference?: string,
  ): Promise<void> {
    const { context, rows } = this.dependencies;
    const now = context.now();
    await rows.record(name, ladder, method.kind, 'accepted', now);
    await rows.update(name, (before) => {
      if (!before || !isHeld(rungOf(before, method.id))) return undefined;
      const rung = rungAfter(before, sendingRung(before, method, now), 'accepted', now);
      return { ...withRung(before, withReference(rung, reference)), isCounted: true };
    });
  }
}
