import type { Random } from '../../../robustness/random.js';
import type { Caller } from '../../../src/chat/context/types.js';
import type { SendRequest } from '../../../src/chat/messages/messages.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { operator } from '../domain/admin.js';
import { inChunks } from '../domain/files.js';
import { groupOf } from '../domain/group-requests.js';
import { login, password } from '../domain/test-chat.js';

/** Makes the same request of every chat. Returns the response, or undefined if it was refused. */
export type Perform = <T>(name: string, request: (chat: Chat) => Promise<T>) => Promise<T | undefined>;

export type Person = Caller & { readonly username: string };
type Sent = { readonly seq: number; readonly author: Caller; readonly threadSeq: number };
export type Room = { readonly id: string; readonly people: readonly Caller[]; readonly sent: Sent[] };

const usernames = ['ann', 'ben', 'cat', 'dan'];
const weights = {
  send: 14,
  reply: 14,
  quote: 2,
  forward: 2,
  file: 4,
  react: 16,
  unreact: 8,
  edit: 8,
  pin: 3,
  follow: 6,
  readThread: 5,
  read: 1,
  move: 3,
  title: 2,
  delete: 5,
  hide: 1,
  save: 1,
  leave: 0.5,
  add: 2,
  block: 0.5,
  hold: 1,
};

/** What four people do in a group and a direct conversation, with old messages as much as with new ones. */
export class RandomHistory {
  readonly people: Person[] = [];
  /** The group, then the direct conversation. */
  readonly rooms: Room[] = [];
  private readonly reactions: { caller: Caller; conversationId: string; seq: number; emoji: string }[] = [];
  private count = 0;

  constructor(
    private readonly random: Random,
    private readonly perform: Perform,
  ) {}

  get group(): Room {
    return required(this.rooms[0]);
  }

  get owner(): Person {
    return required(this.people[0]);
  }

  async begin(): Promise<void> {
    const { people, perform } = this;
    for (const username of usernames) {
      await perform('sign up', (chat) => chat.accounts.create({ username, password }));
      people.push({ ...required(await perform('log in', (chat) => login(chat, username))), username });
    }
    const settings = groupOf({ usernames: usernames.slice(1), clientGroupId: 'group' });
    const group = await perform('create', (chat) => chat.groups.create(this.owner, settings));
    const hello = { target: { username: 'ben' }, text: 'hello', clientMessageId: 'hello', knownSeq: 0 };
    const first = await perform('open', (chat) => chat.messages.send(this.owner, hello));
    this.rooms.push({ id: required(group).id, people, sent: [] });
    this.rooms.push({ id: required(first).conversationId, people: people.slice(0, 2), sent: [] });
    for (const room of this.rooms) await this.send(room, this.owner, {});
  }

  /** Adds plain messages to the group, up to this number. */
  async fill(last: number): Promise<void> {
    const { id, sent } = this.group;
    await this.perform('fill', async (chat) => {
      for (let seq = sent.at(-1)?.seq ?? 0; seq < last;) {
        const request = { target: { conversationId: id }, text: 'filler', clientMessageId: `f${seq}` };
        ({ seq } = await chat.messages.send(this.owner, { ...request, knownSeq: seq }));
      }
    });
  }

  async step(): Promise<void> {
    const { random, group, owner } = this;
    const kind = random.weighted(weights);
    const needsGroup = ['reply', 'follow', 'readThread', 'move', 'title'].includes(kind);
    const room = needsGroup || random.chance(0.6) ? group : required(this.rooms[1]);
    const conversationId = room.id;
    const caller = random.pick(room.people);
    const { seq, author } = this.pick(room);
    const root = this.pick(room);
    const threadSeq = root.threadSeq || root.seq;
    const [message, thread] = [
      { conversationId, seq },
      { conversationId, threadSeq },
    ];
    const [text, id, rarely] = [this.text(), `id${this.count}`, random.chance(0.3)];
    const other = random.pick(this.people.slice(1));
    const act = async <T>(request: (chat: Chat) => Promise<T>): Promise<T | undefined> =>
      this.perform(`${kind} ${seq} ${threadSeq}`, request);
    const steps: Record<typeof kind, () => Promise<unknown>> = {
      send: () => this.send(room, caller, {}),
      reply: () => this.send(room, caller, { threadSeq, alsoToGroup: rarely }),
      quote: () => this.send(room, caller, { replyTo: seq }),
      forward: () => this.send(random.pick(this.rooms), owner, { text: '', forward: message }),
      file: async () => {
        const file = await act(async ({ files }) => {
          const request = { name: `${id}.txt`, size: text.length, clientFileId: id, keepDetails: false };
          const fileId = (await files.create(caller, request)).id;
          return files.upload(caller, { fileId, offset: 0 }, inChunks(Buffer.from(text)));
        });
        if (file) await this.send(room, caller, { fileIds: [file.id] });
      },
      react: () => {
        const reaction = { ...message, emoji: random.pick(['👍', '🎉', '❤️']) };
        this.reactions.push({ caller, ...reaction });
        return act((chat) => chat.changes.react(caller, { ...reaction, remove: false }));
      },
      unreact: async () => {
        if (this.reactions.length === 0) return;
        const { caller: who, ...reaction } = random.pick(this.reactions);
        await act((chat) => chat.changes.react(who, { ...reaction, remove: true }));
        if (rarely) await act((chat) => chat.changes.react(who, { ...reaction, remove: false }));
      },
      edit: () => act((chat) => chat.changes.edit(author, { ...message, text, clientEditId: id })),
      pin: () => act((chat) => chat.changes.pin(owner, { ...message, remove: rarely })),
      follow: () => act((chat) => chat.threads.follow(caller, { ...thread, leave: !rarely })),
      readThread: () => act((chat) => chat.threads.markRead(caller, { ...thread, seq: root.seq })),
      read: () => act((chat) => chat.conversations.markRead(caller, { ...message, threads: !rarely })),
      move: () => act((chat) => chat.threads.move(owner, { ...message, threadSeq })),
      title: () => act((chat) => chat.threads.setTitle(owner, { ...thread, title: rarely ? '' : id })),
      delete: () =>
        act((chat) => chat.messages.delete(author, { conversationId, seqs: [seq], forEveryone: true })),
      hide: () =>
        act((chat) => chat.messages.delete(caller, { conversationId, seqs: [seq], forEveryone: false })),
      save: () => act((chat) => chat.saved.save(caller, { ...message, remove: rarely })),
      leave: () => act((chat) => chat.groups.leave(other, group.id)),
      add: () => {
        const request = { conversationId: group.id, usernames: [other.username], allHistory: !rarely };
        return act((chat) => chat.groups.addMembers(owner, request));
      },
      block: () => act((chat) => chat.blocks[rarely ? 'unblock' : 'block'](other, 'cat')),
      hold: () => act((chat) => chat.holds[rarely ? 'end' : 'begin'](operator, { username: 'ben' })),
    };
    await steps[kind]();
  }

  /** Deletes the account that has signed up last. `erase`: with its messages. */
  async deleteAccount(erase: boolean): Promise<void> {
    const { username } = required(this.people.pop());
    const isDeleted = await this.perform(`delete ${username}`, async (chat) => {
      await chat.administration.delete(operator, { username, freeName: true, erase });
      return true;
    });
    required(isDeleted);
  }

  private async send(room: Room, author: Caller, more: Partial<SendRequest>): Promise<void> {
    const request = {
      target: { conversationId: room.id },
      text: this.text(),
      clientMessageId: `m${this.count}`,
      knownSeq: room.sent.at(-1)?.seq,
      ...more,
    };
    const message = await this.perform('send', (chat) => chat.messages.send(author, request));
    if (message) room.sent.push({ seq: message.seq, author, threadSeq: more.threadSeq ?? 0 });
  }

  /** Prefers the first and the last messages, so that many steps meet at the same ones. */
  private pick({ sent }: Room): Sent {
    return this.random.pick(this.random.pick([sent, sent, sent.slice(0, 12), sent.slice(-6)]));
  }

  private text(): string {
    this.count += 1;
    const mention = this.random.chance(0.3) ? ` @${this.random.pick([...usernames, 'all'])}` : '';
    return `${this.random.pick(['pump', 'valve', 'pipe'])} ${this.count}${mention}`;
  }
}

function required<T>(value: T | undefined): T {
  if (value === undefined) throw new Error('a request that the history needs was refused');
  return value;
}
