import { ChatError } from '../../../src/chat/errors/chat-error.js';

/** What the domain promises about messages that live on, in memory: tests compare the two. */
export type LivingMessage = {
  readonly author: string;
  text: string | null;
  /** It tells what happened in a group. */
  readonly event: boolean;
  readonly replyTo: number;
  /** Earlier texts. */
  readonly versions: string[];
  readonly edits: Map<string, string>;
  /** Who has reacted, by emoji, in the order of their first use. */
  readonly reactions: Map<string, Set<string>>;
  readonly hidden: Set<string>;
  pinned: boolean;
};

/** What somebody sees of one. */
export type SeenMessage = {
  readonly seq: number;
  readonly author: string;
  readonly text: string | null;
  readonly replyTo: number;
  readonly edited: boolean;
  readonly pinned: boolean;
  /** As `EMOJI COUNT`, and `*` for one's own. */
  readonly reactions: readonly string[];
};

/** A conversation in which the first of the members moderates, if any does. */
export class LivingModel {
  readonly log: LivingMessage[] = [];

  constructor(
    /** The first message that each member may read. */
    readonly members: ReadonlyMap<string, number>,
    private readonly moderator: string | undefined,
  ) {}

  add(author: string, text: string | null, replyTo = 0): number {
    if (replyTo > 0 && !this.sees(author, replyTo)) throw new ChatError('REPLY_NOT_FOUND');
    return this.log.push({
      author,
      text,
      event: text === null,
      replyTo,
      versions: [],
      edits: new Map(),
      reactions: new Map(),
      hidden: new Set(),
      pinned: false,
    });
  }

  edit(who: string, seq: number, text: string, id: string): void {
    const message = this.find(who, seq);
    if (message.text === null) throw new ChatError('MESSAGE_DELETED');
    if (message.author !== who) throw new ChatError('NOT_THE_AUTHOR');
    const done = message.edits.get(id);
    if (done !== undefined && done !== text) throw new ChatError('CLIENT_EDIT_ID_REUSED');
    if (done === undefined && text !== message.text) {
      message.versions.push(message.text);
      message.text = text;
    }
    message.edits.set(id, text);
  }

  react(who: string, seq: number, emoji: string, remove: boolean): void {
    const message = this.find(who, seq);
    if (message.text === null && !remove) throw new ChatError('MESSAGE_DELETED');
    const people = message.reactions.get(emoji) ?? new Set();
    if (remove) people.delete(who);
    else people.add(who);
    if (people.size > 0) message.reactions.set(emoji, people);
    else message.reactions.delete(emoji);
  }

  pin(who: string, seq: number, remove: boolean): void {
    if (this.moderator !== undefined && who !== this.moderator) throw new ChatError('MODERATORS_ONLY');
    const message = this.find(who, seq);
    if (message.text === null && !remove) throw new ChatError('MESSAGE_DELETED');
    message.pinned = !remove;
  }

  delete(who: string, seq: number, forEveryone: boolean): void {
    const message = this.log[seq - 1];
    if (!message || !this.sees(who, seq)) throw new ChatError('MESSAGE_NOT_FOUND');
    if (!forEveryone) {
      message.hidden.add(who);
      return;
    }
    if (message.event) throw new ChatError('EVENT_NOT_DELETABLE');
    if (message.author !== who && who !== this.moderator) throw new ChatError('NOT_THE_SENDER');
    message.text = null;
    message.pinned = false;
    message.reactions.clear();
  }

  read(who: string): readonly SeenMessage[] {
    return this.log.flatMap((message, i) => {
      const { author, text, event, replyTo, versions, reactions, hidden, pinned } = message;
      if (!this.sees(who, i + 1) || hidden.has(who)) return [];
      const gone = text === null && !event;
      return {
        seq: i + 1,
        author,
        text,
        replyTo: gone ? 0 : replyTo,
        edited: !gone && versions.length > 0,
        pinned,
        reactions: [...reactions].map(
          ([emoji, people]) => `${emoji} ${people.size}${people.has(who) ? '*' : ''}`,
        ),
      };
    });
  }

  sees(who: string, seq: number): boolean {
    return seq >= (this.members.get(who) ?? Infinity) && seq <= this.log.length;
  }

  private find(who: string, seq: number): LivingMessage {
    const message = this.log[seq - 1];
    if (!message || !this.sees(who, seq)) throw new ChatError('MESSAGE_NOT_FOUND');
    if (message.event) throw new ChatError('EVENT_NOT_CHANGEABLE');
    return message;
  }
}
