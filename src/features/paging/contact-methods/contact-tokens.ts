import { SignedTokens } from '../../../chat/auth/secrets/signed-tokens.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';

const purpose = 'contact method';

/** One send. For a test, `page` is empty and `send` is the test's time. For a verification code, `send` is 0. */
export type SendName = {
  readonly page: string;
  readonly accountId: string;
  readonly methodId: string;
  readonly send: number;
};

/** Tokens that come back in a provider's callbacks, on any node. The provider can read them. */
export class ContactTokens {
  private readonly tokens: SignedTokens;

  constructor(context: ChatContext) {
    this.tokens = new SignedTokens(context);
  }

  async issue({ page, accountId, methodId, send }: SendName): Promise<string> {
    return this.tokens.seal(purpose, [page, accountId, methodId, send]);
  }

  async open(token: string): Promise<SendName | undefined> {
    const [page, accountId, methodId, send] = (await this.tokens.open(purpose, token)) ?? [];
    const isValid = typeof page === 'string' && typeof accountId === 'string' && typeof methodId === 'string';
    return isValid ? { page, accountId, methodId, send: Number(send) } : undefined;
  }
}
