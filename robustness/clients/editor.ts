import type { Random } from '../random.js';
import type { Caller, Login } from './caller.js';
import type { ChangeCaller, Place } from './change-caller.js';
import type { NodeChoice } from './node-choice.js';

const weights = {
  post: 7,
  postAgain: 2,
  edit: 20,
  editTwice: 5,
  editOthers: 1,
  react: 26,
  pin: 5,
  erase: 3,
  read: 12,
  get: 4,
  versions: 4,
  reactions: 5,
  pinned: 2,
  changes: 4,
};

export const emojis = ['👍', '❤️', '🎉'] as const;
/** Number of recent messages that all editors change. It is small, so that their changes collide. */
const hot = 5;
/** Share of the calls that concern any message. Most of those are packed, or about to be. */
const oldShare = 0.3;

type Post = {
  readonly to: string;
  readonly text: string;
  readonly clientMessageId: string;
  readonly replyTo: number;
};
type Edit = Place & { readonly text: string; readonly editId: string };
type Ended = { readonly outcome: string; readonly reason: string };

/** What a device knows about a conversation. `next`: where its next request for changes begins. */
type Known = {
  readonly id: string;
  head: number;
  next: number | undefined;
  readonly own: Set<number>;
};

/**
 * A device that writes, edits, reacts, pins and deletes, while other people and the owner's other device do
 * the same.
 */
export class Editor {
  private login: Login | undefined;
  private readonly known: readonly Known[];
  private readonly posts: Post[] = [];
  /** An edit with an unknown outcome, which is repeated before others. */
  private unsure: Edit | undefined;
  private count = 0;

  constructor(
    private readonly callers: { readonly caller: Caller; readonly changes: ChangeCaller },
    private readonly identity: { readonly username: string; readonly password: string },
    conversations: readonly string[],
    private readonly nodes: NodeChoice,
    private readonly random: Random,
  ) {
    this.known = conversations.map((id) => ({ id, head: 0, next: undefined, own: new Set() }));
  }

  async act(): Promise<void> {
    const { username, password } = this.identity;
    this.login ??= await this.callers.caller.login(this.nodes.patient(), username, password);
    if (!this.login) return this.nodes.move();
    const { outcome, reason } = await this.choose(this.login);
    if (outcome !== 'ok' && !expected.has(reason)) this.nodes.failed();
    if (reason === 'SESSION_ENDED') this.login = undefined;
  }

  private async choose(login: Login): Promise<Ended> {
    const { nodes, random } = this;
    const { changes: caller } = this.callers;
    if (this.unsure && random.chance(0.5)) return this.edit(login, this.unsure);
    const known = random.pick(this.known);
    const { id } = known;
    const way = nodes.next();
    if (known.head === 0) return this.read(login, known);
    const isOld = random.chance(oldShare);
    const first = isOld ? 1 : Math.max(1, known.head - hot + 1);
    const place = { conversation: id, seq: random.int(first, known.head + 1) };
    const own = [...known.own].slice(isOld ? 0 : -2);
    switch (random.weighted(weights)) {
      case 'post':
        return this.post(login, this.nextPost(known), known);
      case 'postAgain':
        return this.posts.length === 0
          ? this.read(login, known)
          : this.post(login, random.pick(this.posts.slice(-10)), known);
      case 'edit':
        return own.length === 0
          ? this.read(login, known)
          : this.edit(login, this.nextEdit({ ...place, seq: random.pick(own) }));
      case 'editTwice':
        return own.length === 0
          ? this.read(login, known)
          : this.editTwice(login, { ...place, seq: random.pick(own) });
      case 'editOthers':
        return this.edit(login, this.nextEdit(place));
      case 'react':
        return caller.react(way, login, place, random.pick(emojis), random.chance(0.4));
      case 'pin':
        return caller.pin(way, login, place, random.chance(0.5));
      case 'erase':
        return caller.erase(way, login, place);
      case 'read':
        return this.read(login, known);
      case 'get':
        return caller.get(way, login, id, [place.seq, random.int(1, known.head + 1)]);
      case 'versions':
        return caller.versions(way, login, place);
      case 'reactions':
        return caller.reactions(way, login, place, random.pick(emojis));
      case 'pinned':
        return caller.pinned(way, login, id);
      case 'changes':
        return this.changes(login, known);
    }
  }

  private async read(login: Login, known: Known): Promise<Ended> {
    const after = Math.max(0, known.head - this.random.int(hot, 12));
    const ended = await this.callers.changes.read(this.nodes.next(), login, known.id, after, 20);
    for (const { seq, senderId, clientMessageId } of ended.reply?.messages ?? []) {
      known.head = Math.max(known.head, Number(seq));
      // Includes messages that the person has sent from another device.
      if (senderId === login.account && clientMessageId !== '') known.own.add(Number(seq));
    }
    return ended;
  }

  private async changes(login: Login, known: Known): Promise<Ended> {
    const ended = await this.callers.changes.changes(this.nodes.next(), login, known.id, known.next);
    if (ended.reply) known.next = Number(ended.reply.next);
    else if (ended.reason === 'CHANGES_NOT_KEPT') known.next = undefined;
    return ended;
  }

  private nextPost({ id, head }: Known): Post {
    this.count += 1;
    const clientMessageId = `${this.callers.changes.name}-${this.count}`;
    const replyTo = this.random.chance(0.4) ? this.random.int(Math.max(1, head - hot), head + 1) : 0;
    const post = { to: `#${id}`, text: `text of ${clientMessageId}`, clientMessageId, replyTo };
    this.posts.push(post);
    return post;
  }

  private async post(login: Login, post: Post, known: Known): Promise<Ended> {
    const ended = await this.callers.changes.post(this.nodes.next(), login, post);
    const seq = Number(ended.reply?.message?.seq ?? 0);
    if (seq > 0 && post.to === `#${known.id}`) {
      known.head = Math.max(known.head, seq);
      known.own.add(seq);
    }
    return ended;
  }

  private nextEdit({ conversation, seq }: Place): Edit {
    this.count += 1;
    const editId = `${this.callers.changes.name}-${this.count}`;
    return { conversation, seq, text: `edit ${editId}`, editId };
  }

  /** Repeats the first edit after the second one, like a client that has lost the answer to the first. */
  private async editTwice(login: Login, place: Place): Promise<Ended> {
    const first = this.nextEdit(place);
    await this.edit(login, first);
    await this.edit(login, this.nextEdit(place));
    this.nodes.move();
    return this.edit(login, first);
  }

  private async edit(login: Login, edit: Edit): Promise<Ended> {
    const ended = await this.callers.changes.edit(this.nodes.next(), login, edit);
    if (ended.outcome === 'unknown') this.unsure = edit;
    else if (this.unsure === edit) this.unsure = undefined;
    return ended;
  }
}

/** Refusals that can be correct on any node. */
const expected = new Set([
  'CHANGES_NOT_KEPT',
  'EDITS_TOO_MANY',
  'EDIT_TOO_LATE',
  'EVENT_NOT_CHANGEABLE',
  'EVENT_NOT_DELETABLE',
  'MESSAGE_DELETED',
  'MESSAGE_NOT_FOUND',
  'MODERATORS_ONLY',
  'NOT_THE_AUTHOR',
  'NOT_THE_SENDER',
]);
