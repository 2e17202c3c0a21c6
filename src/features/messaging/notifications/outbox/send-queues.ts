import { KeyedSemaphore } from '../../../../chat/concurrency/keyed-semaphore.js';
import { Semaphore } from '../../../../chat/concurrency/semaphore.js';
import { notificationKinds, type NotificationKind } from './kinds.js';

/** Requests at a time. Exchange Online takes three connections. */
const maxPushes = 64;
const maxEmails = 3;

/** Decides the order of sends. Each notification has a share of its own, so a large one queues no other behind it. */
export class SendQueues {
  private readonly pushShares = new KeyedSemaphore(maxPushes);
  private readonly emailShares = new KeyedSemaphore(maxEmails);
  private readonly emails = new Semaphore(maxEmails);
  /** Keeps one connection free for pages. */
  private readonly otherEmails = new Semaphore(maxEmails - 1);

  async push<T>(id: string, endpoint: string, send: () => Promise<T>): Promise<T> {
    return this.pushShares.run(`${id} ${URL.parse(endpoint)?.origin ?? ''}`, send);
  }

  async email<T>(kind: NotificationKind, id: string, send: () => Promise<T>): Promise<T> {
    const { priority } = notificationKinds[kind];
    const connect = async (): Promise<T> => this.emails.run(send, undefined, priority);
    return this.emailShares.run(id, async () =>
      kind === 'page' ? connect() : this.otherEmails.run(connect, undefined, priority),
    );
  }
}
