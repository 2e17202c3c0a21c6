import type { Core } from '../../../chat/chat-host.js';
import { readGroupName } from '../admin/group-name.js';
import { checkConversationId } from '../../../chat/context/ids.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { staffReader } from '../../../chat/service/staff-reader.js';
import type { AuditNote } from '../../../chat/service/service-transaction.js';
import type { Actor } from '../../../chat/service/staff.js';
import { readAuthors } from './message-authors.js';

const maxDeleted = 100;

/** Lets administrators delete reported messages. They can't read other people's conversations. */
export class Moderation {
  constructor(private readonly parts: Pick<Core, 'context' | 'service' | 'writers'>) {}

  /** Deletes messages for everyone, all or none. Throws ADMINISTRATORS_ONLY, CONVERSATION_NOT_FOUND or MESSAGE_NOT_FOUND. */
  async erase(
    actor: Actor,
    { conversationId, seqs }: { readonly conversationId: string; readonly seqs: readonly number[] },
  ): Promise<void> {
    checkConversationId(conversationId);
    if (seqs.length === 0) throw new ChatError('SEQS_MISSING');
    if (seqs.length > maxDeleted) throw new ChatError('SEQS_TOO_MANY');
    const store = staffReader(this.parts.context.store, actor);
    const authors = await readAuthors(store, conversationId, seqs);
    const after = await readGroupName(store, conversationId);
    const notes = authors.map(({ accountId: subjectId, username: subject, seqs: own }): AuditNote => {
      const before = `${conversationId} ${own.join(',')}`;
      return { action: 'message.delete', subjectId, subject, before, after };
    });
    await this.parts.service.logAsAdministrator(actor, ...notes);
    const writer = this.parts.writers.get(conversationId);
    await afterCommit(async () => {
      const head = (await writer.currentState())?.head;
      if (!head) throw new ChatError('CONVERSATION_NOT_FOUND');
      if (seqs.some((seq) => seq < 1 || seq > head.seq)) throw new ChatError('MESSAGE_NOT_FOUND');
      await writer.delete(undefined, seqs);
    });
  }
}
