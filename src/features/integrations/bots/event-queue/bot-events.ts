import { SignedTokens } from '../../../../chat/auth/secrets/signed-tokens.js';
import type { Core } from '../../../../chat/chat-host.js';
import type { Caller } from '../../../../chat/context/types.js';
import type { EventLoss } from './event-losses.js';
import { EventQueue, type QueueDependencies } from './event-queue.js';

/** In milliseconds. */
export const ticketLifetimes = { 'bot-connection': 30_000, 'bot-response': 1_800_000 };
type Purpose = keyof typeof ticketLifetimes;

/** For bots that keep no position themselves: their queues, and the tickets that stand for their token in an address. */
export class BotEvents {
  private readonly tokens: SignedTokens;

  constructor(private readonly parts: QueueDependencies & Pick<Core, 'sessions'>) {
    this.tokens = new SignedTokens(parts.context);
  }

  /** `onLoss`: for telling the bot itself. */
  queue(bot: Caller, onLoss?: (loss: EventLoss) => void): EventQueue {
    return new EventQueue(this.parts, bot, onLoss);
  }

  /** Valid on every node. Its holder can read `details`, but not change them. */
  async issueTicket(
    purpose: Purpose,
    { accountId, sessionId }: Caller,
    details: readonly string[],
  ): Promise<string> {
    const { now } = this.parts.context;
    return this.tokens.seal(purpose, [now() + ticketLifetimes[purpose], accountId, sessionId, ...details]);
  }

  /** Undefined if it is wrong or has expired. Throws SESSION_ENDED if its token was revoked. */
  async readTicket(
    purpose: Purpose,
    ticket: string,
  ): Promise<{ bot: Caller; details: readonly string[] } | undefined> {
    const values = (await this.tokens.open(purpose, ticket)) ?? [];
    const [expireTime = '0', accountId = '', sessionId = '', ...details] = values.map(String);
    if (Number(expireTime) <= this.parts.context.now()) return undefined;
    return { bot: await this.parts.sessions.current({ accountId, sessionId }), details };
  }
}
