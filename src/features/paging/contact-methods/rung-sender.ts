import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { DeliveryResult } from '../../../model/content/urgent-timeline.js';
import { hasMoved, readPagingSettings } from './contact-rows.js';
import type { Recipient } from './contact-rows.js';
import { resultOf } from './contact-sender.js';
import type { ContactSender } from './contact-sender.js';
import { pageWords } from './contact-texts.js';
import type { ContactTokens } from './contact-tokens.js';
import { keyOf } from './ladder-rows.js';
import type { LadderName, LadderRows } from './ladder-rows.js';
import { rungAfter, rungOf, sendingRung, withReference, withRung } from './ladder-rules.js';
import type { OpenPage } from './page-source.js';
import { ntfyReference } from './paging-providers.js';
import type { PagingProviders } from './paging-providers.js';
import { replyCodeFor } from './reply-codes.js';
import { callGap, sendAllowances } from './send-limits.js';
import type { SendLimits } from './send-limits.js';
import type { Rung } from './tables.js';

export type RungSenderDependencies = {
  readonly context: ChatContext;
  readonly providers: PagingProviders;
  readonly sender: ContactSender;
  readonly limits: SendLimits;
  readonly tokens: ContactTokens;
  readonly rows: LadderRows;
};

type Claim = { readonly rung: Rung; readonly seen: Rung | undefined; readonly sendId: string | undefined };
type Outcome = { readonly result: DeliveryResult; readonly reference?: string; readonly retryAfter?: number };

/** Sends one page by one method. The send comes before its record, so a crash repeats it rather than losing it (G14). */
export class RungSender {
  /** `countOthers`: further pages that wait for the person. */
  constructor(
    private readonly dependencies: RungSenderDependencies,
    private readonly countOthers: (name: LadderName) => number,
  ) {}

  /** `seen`: the rung for which the method was found due. Returns whether the provider has accepted the page. */
  async send(name: LadderName, page: OpenPage, to: Recipient, seen: Rung | undefined): Promise<boolean> {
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
    const { result, reference, retryAfter } = await this.outcomeOf(name, page, to, { rung, seen, sendId });
    // The next leader repeats the send.
    if (sender.signal.aborted && result !== 'accepted') return false;
    // A repeated call that has to wait says nothing new about whether the person was reached.
    const isPostponed = rung.reference !== '' && (result === 'limited' || result === 'queued');
    // Once the ladder has the result, nothing repeats this send, so the timeline comes first.
    await rows.record(name, claimed, kind, result, rung.time);
    const ladder = await rows.update(name, (before) => {
      const current = before && rungOf(before, id);
      if (!before || current?.send !== rung.send) return undefined;
      const next =
        current.state === 'sending' ? rungAfter(before, current, result, context.now(), retryAfter) : current;
      const state = isPostponed && seen && seen.state !== 'sending' ? seen.state : next.state;
      const after = withRung(before, { ...withReference(next, reference, planned), state });
      return { ...after, isCounted: before.isCounted || result === 'accepted' };
    });
    // Another node has closed the ladder meanwhile, without knowing of this send.
    if (!ladder && reference !== undefined) await providers.cancel(kind, reference, sender.signal);
    return result === 'accepted';
  }

  private async outcomeOf(
    name: LadderName,
    page: OpenPage,
    to: Recipient,
    { rung, seen, sendId }: Claim,
  ): Promise<Outcome> {
    const { context, providers, sender, limits, tokens } = this.dependencies;
    const { accountId, method } = to;
    const { kind } = method;
    if (!providers.kinds.includes(kind)) return { result: 'notConfigured' };
    if (method.state === 'stopped') return { result: 'refused' };
    // The page is sent all the same, because only the server's name may have changed.
    const taken = hasMoved(method, providers.ntfyUrl) ? 'undelivered' : 'accepted';
    if (page.muted.has(accountId)) return { result: method.state === 'broken' ? 'refused' : taken };
    const [settings, content] = [await readPagingSettings(context.store), await page.content()];
    const token = await tokens.issue({ ...name, methodId: method.id, send: rung.send });
    const isEssential = content.type === 'message' && rung.reference === '';
    // A dead leader may have counted its call without making it.
    const most = seen?.state === 'sending' ? 2 : 1;
    const gap = { owner: accountId, counter: 'line', most, window: callGap };
    const allowances = [
      ...sendAllowances(settings, accountId, kind, isEssential),
      ...(kind === 'voice' ? [gap] : []),
    ];
    const full = await limits.charge(allowances, rung.time);
    if (full) return { result: full === gap ? 'queued' : 'limited' };
    const callsBack = providers.callsBack(kind);
    const words = pageWords(to, content, {
      withText: settings.withText && to.withText,
      callsBack,
      replyCode: kind === 'sms' && callsBack ? await replyCodeFor(context, accountId, name.page) : '',
      others: this.countOthers(name),
    });
    const sent = await sender.send(to, {
      ...words,
      token,
      tag: keyOf(name),
      id: sendId,
      isRepeat: rung.reference !== '',
    });
    if (sent.status === 'accepted') return { result: taken, reference: sent.reference };
    // Otherwise the retries during an outage would use up the limits.
    await limits.refund(allowances, rung.time);
    return { result: resultOf(sent), retryAfter: sent.retryAfter ?? 0 };
  }
}
