import { lruCache } from '../../../chat/concurrency/lru-cache.js';
import { outsideRequest } from '../../../storage/kv/read-barrier.js';
import type { NoticePager, PagedNotice } from '../notices/notice-sender.js';
import { readContacts, readPagingSettings, recipientsIn } from './contact-rows.js';
import type { Recipient } from './contact-rows.js';
import { noticeWords } from './contact-texts.js';
import type { RungSenderDependencies } from './rung-sender.js';
import { sendAllowances } from './send-limits.js';

/** Sends an urgent notice once by a person's first methods. It names no channel, and can't be acknowledged. */
export class NoticePages implements NoticePager {
  /** Keeps the retries of a push from ringing the phone again. */
  private readonly sent = lruCache<string, number>(10_000);

  constructor(private readonly dependencies: RungSenderDependencies) {}

  async canPage(accountId: string): Promise<boolean> {
    return (await this.firstMethods(accountId)).length > 0;
  }

  async page(accountId: string, { id, kind, summary }: PagedNotice): Promise<boolean> {
    const { context, sender, limits } = this.dependencies;
    const sends = (await this.firstMethods(accountId)).map(async (to) => {
      const name = `${id} ${to.method.id}`;
      if (this.sent.has(name)) return true;
      const settings = await readPagingSettings(context.store);
      const [allowances, time] = [sendAllowances(settings, accountId, to.method.kind, false), context.now()];
      if (await limits.charge(allowances, time)) return false;
      const words = noticeWords(to, summary(to.language));
      const { status } = await sender.send(to, { ...words, tag: tagOf(accountId, kind) });
      if (status === 'accepted') this.sent.set(name, 1);
      // Otherwise the retries during an outage would use up half of the limits.
      else await limits.refund(allowances, time);
      return status === 'accepted';
    });
    return (await Promise.all(sends)).includes(true);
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

  private async firstMethods(accountId: string): Promise<readonly Recipient[]> {
    const { context, providers } = this.dependencies;
    const working = recipientsIn(accountId, await readContacts(context.store, accountId)).filter(
      ({ method }) => method.state === 'ready' && providers.kinds.includes(method.kind),
    );
    return working.filter(({ method }) => method.delaySeconds === working[0]?.method.delaySeconds);
  }
}

function tagOf(accountId: string, kind: string): string {
  return `notice ${kind} ${accountId}`;
}
