import { SignedTokens } from '../../../chat/auth/secrets/signed-tokens.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Caller, Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { unknownToken } from '../../../chat/store-access/import-state.js';
import type { FileLink, FilePlace, UploadLink } from './files.js';
import { fileReasons } from './reasons.js';

/** Milliseconds for which a link works. */
const lifetime = 15 * 60_000;

/**
 * Makes and reads the tokens of links. A token names the session for which it was made. Every server
 * accepts it, and only a running server can make one.
 */
export class FileLinks {
  private readonly tokens: SignedTokens;

  constructor(private readonly context: ChatContext) {
    this.tokens = new SignedTokens(context);
  }

  async create(
    caller: Caller,
    { fileId, message, groupId = '', accountId: personId = '' }: FilePlace,
  ): Promise<FileLink> {
    const { accountId, sessionId } = caller;
    const expireTime = this.context.now() + lifetime;
    const { conversationId = '', seq = 0 } = message ?? {};
    const token = await this.tokens.seal('file', [
      ...[accountId, sessionId, fileId, conversationId, seq, expireTime],
      ...[groupId, personId],
    ]);
    return { token, expireTime };
  }

  /** Throws FILE_LINK_ENDED. The caller has only its ids: its session tells the rest. */
  async read(token: string): Promise<{ readonly caller: Caller; readonly place: FilePlace }> {
    const parts = await this.tokens.open('file', token);
    if (!parts) throw unknownToken(this.context, fileReasons.FILE_LINK_ENDED);
    const [accountId, sessionId, fileId, conversationId, seq, expireTime, groupId, personId] = parts as [
      string,
      string,
      string,
      string,
      number,
      Time,
      string,
      string,
    ];
    if (this.context.now() >= expireTime) throw new ChatError(fileReasons.FILE_LINK_ENDED);
    const message = conversationId === '' ? undefined : { conversationId, seq };
    const picture = { groupId: groupId || undefined, accountId: personId || undefined };
    return { caller: { accountId, sessionId }, place: { fileId, message, ...picture } };
  }

  async createUpload({ accountId, sessionId }: Caller, fileId: string): Promise<string> {
    return this.tokens.seal('upload', [accountId, sessionId, fileId, this.context.now() + lifetime]);
  }

  /** Like `read`. */
  async readUpload(token: string): Promise<UploadLink> {
    const parts = await this.tokens.open('upload', token);
    if (!parts) throw unknownToken(this.context, fileReasons.FILE_LINK_ENDED);
    const [accountId, sessionId, fileId, expireTime] = parts as [string, string, string, Time];
    if (this.context.now() >= expireTime) throw new ChatError(fileReasons.FILE_LINK_ENDED);
    return { caller: { accountId, sessionId }, fileId };
  }
}
