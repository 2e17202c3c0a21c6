import type { ChatClient } from '../../../client/chat-client.js';
import { ClientError } from '../../../client/client-error.js';
import { notificationLevel } from '../../../client/notifications/notification-level.js';
import { isFor } from '../../../client/rules/group-changes.js';
import { quietEffect } from '../../../client/rules/quiet-hours.js';
import { BlockedPeople } from '../../../client/state/blocked-people.js';
import { OwnQuietHours } from '../../../client/state/own-quiet-hours.js';
import { serverClock } from '../../../client/transport/server-clock.js';
import type { ChatEvent, Conversation, Message, SavedSession } from '../../../client/types.js';

/**
 * Finds the messages of others that are for the user: those to the user alone, and those with a mention or a keyword. Not in muted
 * conversations and in quiet hours, as on all other devices.
 */
export class PersonalMessages {
  private readonly accountId: string;
  private readonly username: string;
  private readonly blocked: BlockedPeople;
  private readonly quiet: OwnQuietHours;
  private readonly conversations = new Map<string, Conversation>();
  private loaded: Promise<unknown> | undefined;

  constructor(
    private readonly client: ChatClient,
    { accountId, username }: Pick<SavedSession, 'accountId' | 'username'>,
    private readonly signal: AbortSignal,
  ) {
    this.accountId = accountId;
    this.username = username;
    this.blocked = new BlockedPeople(client, signal);
    this.quiet = new OwnQuietHours(client, signal);
  }

  /** Asks the servers again before the next message. Call this after each connecting. */
  refresh(): void {
    this.loaded = undefined;
    this.conversations.clear();
  }

  /** An edit counts if it mentions the user for the first time. */
  async has(event: ChatEvent): Promise<boolean> {
    this.see(event);
    if (event.type !== 'message' && event.type !== 'messageChanged') return false;
    const { message } = event;
    if (message.deleted || message.event || message.senderId === this.accountId) return false;
    this.loaded ??= Promise.all([this.blocked.load(), this.quiet.load()]);
    await this.loaded;
    if (this.blocked.has(message.senderId)) return false;
    const isEdit = event.type === 'messageChanged';
    const isCalled = isEdit
      ? isFor({ mentions: event.mentioned }, this.accountId)
      : event.keywordHit === true || isFor(message, this.accountId);
    if (!isCalled && (isEdit || !(await this.isAlone(message)))) return false;
    const now = serverClock.time();
    const conversation = await this.find(message.conversationId);
    if (conversation && notificationLevel(conversation, now) === 'none') return false;
    return quietEffect(this.quiet.getSnapshot(), message, { username: this.username, now }) !== 'silent';
  }

  private see(event: ChatEvent): void {
    if (event.type === 'quietChanged' || event.type === 'blocksChanged') this.loaded = undefined;
    if (event.type === 'resync') this.refresh();
    if (event.type === 'conversation') this.conversations.set(event.conversation.id, event.conversation);
    if (event.type === 'conversationLeft') this.conversations.delete(event.conversationId);
  }

  /** Whether a message is to the user alone. Not if no server can tell: a group may have many messages. */
  private async isAlone({ conversationId }: Message): Promise<boolean> {
    const conversation = await this.find(conversationId);
    return conversation !== undefined && !conversation.group;
  }

  private async find(id: string): Promise<Conversation | undefined> {
    const known = this.conversations.get(id);
    if (known) return known;
    try {
      const found = await this.client.getConversation({ conversationId: id }, { signal: this.signal });
      this.conversations.set(id, found);
      return found;
    } catch (error) {
      if (this.signal.aborted || error instanceof ClientError) return undefined;
      throw error;
    }
  }
}
