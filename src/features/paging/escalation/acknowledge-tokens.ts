import { SignedTokens } from '../../../chat/auth/secrets/signed-tokens.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Message, Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { isSuspended } from '../../../chat/service/suspension.js';
import type { UrgentMessages } from '../../../chat/urgent/urgent-messages.js';
import type { UrgentTarget } from '../../../model/content/urgent.js';

const purpose = 'acknowledge';
/** Milliseconds from the start of the message's opening. Longer than any escalation. */
const lifetime = 3 * 86_400_000;
const refusals = [
  'NOT_FOUND',
  'PERMISSION_DENIED',
  'FAILED_PRECONDITION',
  'UNAUTHENTICATED',
  'INVALID_ARGUMENT',
];

/** One time that a message rings. For the first, `openTime` is `createTime`. */
export type Opening = UrgentTarget & { readonly createTime: Time; readonly openTime: Time };

/** A token acknowledges one opening of a message as one person, on any node. */
export class AcknowledgeTokens {
  private readonly tokens: SignedTokens;

  constructor(
    private readonly context: ChatContext,
    private readonly urgent: UrgentMessages,
  ) {
    this.tokens = new SignedTokens(context);
  }

  async issue(accountId: string, { conversationId, seq, createTime, content }: Message): Promise<string> {
    const reopened = content?.type === 'urgent' && content.openTime !== undefined ? [content.openTime] : [];
    return this.tokens.seal(purpose, [accountId, conversationId, seq, createTime, ...reopened]);
  }

  /** False if the token is wrong or old, or its person has lost access. */
  async redeem(token: string): Promise<boolean> {
    const [accountId, conversationId, seq, createTime, openTime = createTime] =
      (await this.tokens.open(purpose, token)) ?? [];
    if (typeof accountId !== 'string' || typeof conversationId !== 'string') return false;
    const times = { createTime: Number(createTime), openTime: Number(openTime) };
    return this.acknowledge(accountId, { conversationId, seq: Number(seq), ...times });
  }

  /** Like `redeem`, for a caller that has verified a token of its own. */
  async acknowledge(accountId: string, { createTime, openTime, ...target }: Opening): Promise<boolean> {
    const { store, now } = this.context;
    if (now() >= openTime + lifetime || (await isSuspended(store, accountId))) return false;
    const caller = { accountId, sessionId: '' };
    try {
      // After a rewind, another message can have this number.
      if ((await this.urgent.get(caller, target)).message.createTime !== createTime) return false;
      await this.urgent.acknowledge(caller, target, openTime);
      return true;
    } catch (error) {
      if (error instanceof ChatError && refusals.includes(error.code)) return false;
      throw error;
    }
  }
}
