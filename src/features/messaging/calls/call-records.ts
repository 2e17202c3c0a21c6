import type { Core } from '../../../chat/chat-host.js';
import { isGroupId, requireUnencrypted } from '../../../chat/context/ids.js';
import type { Caller, Message, MessageRequest } from '../../../chat/context/types.js';
import { assertNotSilenced } from '../../../chat/people/restrictions.js';

/** Keeps the participants and the length of a group's call in its message. `recordedCall` has the rules. */
export class CallRecords {
  constructor(private readonly parts: Pick<Core, 'accesses' | 'changes'>) {}

  /** Notes that the caller takes part, and that the call has lasted until now. */
  async add(caller: Caller, request: MessageRequest & { readonly ended: boolean }): Promise<Message> {
    assertNotSilenced(caller);
    const { conversationId, seq, ended } = request;
    requireUnencrypted(conversationId);
    if (!isGroupId(conversationId)) await this.parts.accesses.requireGroup(caller, conversationId);
    return this.parts.changes.amend(caller, { conversationId, seq, details: { ended } });
  }
}
