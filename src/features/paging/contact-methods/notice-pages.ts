import type { NoticeKind } from '../../../model/notice.js';
import { outsideRequest } from '../../../storage/kv/read-barrier.js';
import { allOf, type Destination } from '../../messaging/notifications/outbox/attempts.js';
import type { Dispatch } from '../../messaging/notifications/outbox/dispatch.js';
import type { NoticePager, PagedNotice } from '../notices/notice-sender.js';
import { isPhone } from './budget-rules.js';
import { hasMoved, readContacts, readPagingSettings, recipientsIn, type Recipient } from './contact-rows.js';
import { noticeWords } from './contact-texts.js';
import type { RungSenderDependencies } from './rung-sender.js';

/** Each takes the place of a page that the person would otherwise never get. */
const firstNotices: readonly string[] = ['page-unreadable', 'monitor-unpaged'] satisfies NoticeKind[];

/** Sends an urgent notice by a person's first methods. It names no channel, and can't be acknowledged. */
export class NoticePages implements NoticePager {
  constructor(private readonly dependencies: RungSenderDependencies) {}

  async canPage(accountId: string): Promise<boolean> {
    return (await this.firstMethods(accountId)).length > 0;
  }

  async page(dispatch: Dispatch, accountId: string, notice: PagedNotice): Promise<void> {
    const methods = await this.firstMethods(accountId);
    await allOf(
      [...new Set(methods.map(({ method }) => method.kind))].map(async (kind) =>
        dispatch.toPeople({ accountIds: [accountId] }, kind, () =>
          methods.filter(({ method }) => method.kind === kind).map((to) => this.destinationOf(to, notice)),
        ),
      ),
    );
  }

  /** If this fails, the repeats go on until the person acknowledges them in Pushover. */
  cancel(accountId: string, kind: string): void {
    const { context, providers, sender } = this.dependencies;
    const cancel = async (): Promise<void> => {
      const { methods } = await readContacts(context.store, accountId);
      if (methods.some((one) => one.kind === 'pushover'))
        await providers.cancelRepeats(tagOf(accountId, kind), sender.signal);
    };
    if (providers.kinds.includes('pushover')) outsideRequest(cancel).catch(() => undefined);
  }

  private destinationOf(to: Recipient, notice: PagedNotice): Destination {
    const { context, providers, sender, budget } = this.dependencies;
    const { accountId, language, method } = to;
    const { id, kind } = method;
    return {
      name: id,
      async send() {
        const settings = await readPagingSettings(context.store);
        const advice = settings.withText ? await notice.advice(language) : undefined;
        const grant = await budget.spend(
          to,
          firstNotices.includes(notice.kind) ? 'first' : 'notice',
          settings,
        );
        if ('wait' in grant) return { result: 'failed', retryAfter: grant.wait };
        const words = noticeWords(to, notice.summary(language), advice);
        const sent = await sender.send(to, { ...words, tag: tagOf(accountId, notice.kind) });
        if (sent.status === 'accepted')
          return { result: 'accepted', ...(isPhone(kind) && { reference: sent.reference }) };
        await grant.refund();
        return { result: sent.status === 'bad-address' ? 'refused' : 'failed', retryAfter: sent.retryAfter };
      },
      async follow(reference) {
        const state = await providers.state(kind, reference, sender.signal);
        if (!state || state.status === 'pending') return 'pending';
        await sender.noteState(accountId, id, state);
        return state.status === 'temporary' ? 'lost' : 'ended';
      },
    };
  }

  private async firstMethods(accountId: string): Promise<readonly Recipient[]> {
    const { context, providers } = this.dependencies;
    const working = recipientsIn(accountId, await readContacts(context.store, accountId)).filter(
      ({ method }) =>
        method.state === 'ready' &&
        providers.kinds.includes(method.kind) &&
        !hasMoved(method, providers.ntfyUrl),
    );
    return working.filter(({ method }) => method.delaySeconds === working[0]?.method.delaySeconds);
  }
}

function tagOf(accountId: string, kind: string): string {
  return `notice ${kind} ${accountId}`;
}
