import { LRUCache } from 'lru-cache';
import { printable } from '../../../client/display-text/printable.js';
import type { ChatEvent } from '../../../client/types.js';
import { lineBelow, messageLine } from '../../output/lines.js';
import type { OwnGroups } from '../../output/own-groups.js';

/** Describes events for people. Remembers from them who the conversations are with. */
export class EventLines {
  private readonly people = new LRUCache<string, string>({ max: 10_000 });

  constructor(
    private readonly accountId: string,
    private readonly groups: OwnGroups,
    private readonly options: {
      /** All events are from one conversation, so its name is not repeated. */
      readonly isOneConversation: boolean;
      /** Also describes what a message replies to, and what has become of it. */
      readonly changes: boolean;
    },
  ) {}

  /** Returns undefined for events that only programs need. */
  describe(event: ChatEvent): string | undefined {
    this.see(event);
    switch (event.type) {
      case 'message':
      case 'messageChanged': {
        const { message } = event;
        const group = this.groups.nameOf(message.conversationId);
        const line = messageLine(message, this.options.isOneConversation ? undefined : group);
        const below = lineBelow(message, this.options);
        return below === undefined ? line : `${line}\n${below}`;
      }
      case 'messageMarked': {
        const { seq, pinned, reacted } = event;
        const place = `${seq} in ${this.nameOf(event.conversationId)}`;
        const given = reacted.filter(({ removed }) => !removed);
        const lines = given.map(
          ({ emoji, username, optionId }) =>
            `       ${printable(username)} ${optionId === undefined ? 'reacted to' : 'voted in'} ${place}: ${printable(emoji)}`,
        );
        if (reacted.length === 0) lines.push(`       ${pinned ? 'pinned' : 'unpinned'}: ${place}`);
        return lines.length === 0 ? undefined : lines.join('\n');
      }
      case 'messageDeleted':
        return `       deleted in ${this.nameOf(event.conversationId)}: ${event.seqs.join(', ')}`;
      case 'accountDeleted':
        return `       an account was deleted: ${this.nameOf(event.conversationId)} is closed`;
      case 'conversationLeft':
        return `       you are no longer in ${this.nameOf(event.conversationId)}`;
      case 'resync':
        return event.conversationId === undefined
          ? '       some updates were missed; use the "read" command to see the latest messages'
          : `       some updates in ${this.nameOf(event.conversationId)} were missed; use the "read" command to see the latest messages`;
      default:
        return undefined;
    }
  }

  private see(event: ChatEvent): void {
    this.groups.see(event);
    if (event.type === 'conversation' && !event.conversation.group)
      this.note(event.conversation.id, event.conversation.title);
    const isMessage = event.type === 'message' || event.type === 'messageChanged';
    if (isMessage && event.message.senderId !== this.accountId)
      this.note(event.message.conversationId, event.message.sender);
  }

  /** Keeps the old name after an account was deleted. */
  private note(id: string, person: string): void {
    if (person !== '') this.people.set(id, person);
  }

  private nameOf(id: string): string {
    const group = this.groups.nameOf(id);
    if (group !== undefined) return printable(group);
    return `the conversation with ${printable(this.people.get(id) ?? `id:${id}`)}`;
  }
}
