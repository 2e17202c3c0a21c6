import type { ChatClient } from '../../client/chat-client.js';
import { ClientError } from '../../client/client-error.js';
import { listOwnGroups } from '../../client/lookup/find-group.js';
import { groupName } from '../../client/rules/conversation-names.js';
import type { ChatEvent, Conversation } from '../../client/types.js';
import { isEncryptedDirect } from '../../model/content/encryption.js';
import { typedNameOf } from '../arguments/target.js';

type Names = { readonly handle: string; readonly title: string; readonly direct: string | undefined };

/** Names the user's groups in lines that have messages of several conversations. Events keep the names up to date. */
export class OwnGroups {
  private readonly names = new Map<string, Names>();
  private loading: Promise<void> | undefined;
  private isIncomplete = false;

  constructor(private readonly client: ChatClient) {}

  /** Loads the names, once. If that fails, `nameOf` returns ids, and the next call tries again. */
  async load(): Promise<void> {
    this.loading ??= this.tryToLoad();
    await this.loading;
    if (this.isIncomplete) this.loading = undefined;
  }

  see(event: ChatEvent): void {
    if (event.type === 'conversation' && event.conversation.group) this.add(event.conversation);
    if (event.type !== 'message') return;
    const { conversationId, event: change } = event.message;
    const known = this.names.get(conversationId);
    if (known && change?.kind === 'title') this.names.set(conversationId, { ...known, title: change.text });
    // It may have another handle.
    if (change?.kind === 'settings') this.loading = undefined;
  }

  /** Undefined for a direct conversation. */
  nameOf(conversationId: string): string | undefined {
    const known = this.names.get(conversationId);
    if (known) return known.direct ?? groupName(known);
    return this.isIncomplete ? `id:${conversationId}` : undefined;
  }

  private async tryToLoad(): Promise<void> {
    try {
      for (const group of await listOwnGroups(this.client)) this.add(group);
      this.isIncomplete = false;
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      this.isIncomplete = true;
    }
  }

  private add(conversation: Conversation): void {
    const { id, title, group } = conversation;
    const direct = isEncryptedDirect(id) ? typedNameOf(this.client, conversation) : undefined;
    this.names.set(id, { title, handle: group?.handle ?? '', direct });
  }
}
