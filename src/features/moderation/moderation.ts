import { readGroupName } from '../admin/group-name.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { checkConversationId } from '../../chat/context/ids.js';
import { afterCommit } from '../../chat/errors/after-commit.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { adminReader } from '../../chat/service/admin-reader.js';
import type { ServiceStore } from '../../chat/service/service-store.js';
import type { Actor } from '../../chat/service/staff.js';
import type { ConversationWriters } from '../../chat/writer/conversation-writers.js';
import { readAuthors } from './message-authors.js';

const maxDeleted = 100;

/** Lets administrators delete reported messages. They can't read other people's conversations. */
export class Moderation {
  constructor(
    private readonly context: Pick<ChatContext, 'store'>,
    private readonly service: ServiceStore,
    private readonly writers: ConversationWriters,
  ) {}

  /** Deletes messages for everyone, all or none. Throws ADMINISTRATORS_ONLY, CONVERSATION_NOT_FOUND or MESSAGE_NOT_FOUND. */
  async erase(
    actor: Actor,
    { conversationId, seqs }: { readonly conversationId: string; readonly seqs: readonly number[] },
  ): Promise<void> {
    checkConversationId(conversationId);
    if (seqs.length === 0) throw new ChatError('SEQS_MISSING');
    if (seqs.length > maxDeleted) throw new ChatError('SEQS_TOO_MANY');
    const store = adminReader(this.context.store, actor);
    const authors = await readAuthors(store, conversationId, seqs);
    const after = await readGroupName(store, conversationId);
    await this.service.change({
      apply: (tx) => {
        tx.staff.requireAdministrator(actor);
        for (const author of authors) {
          const { accountId: subjectId, username: subject } = author;
          const before = `${conversationId} ${author.seqs.join(',')}`;
          tx.log(actor, { action: 'message.delete', subjectId, subject, before, after });
        }
      },
    });
    const writer = this.writers.get(conversationId);
    await afterCommit(async () => {
      const head = (await writer.currentState())?.head;
      if (!head) throw new ChatError('CONVERSATION_NOT_FOUND');
      if (seqs.some((seq) => seq < 1 || seq > head.seq)) throw new ChatError('MESSAGE_NOT_FOUND');
      await writer.delete(undefined, seqs);
    });
  }
}
