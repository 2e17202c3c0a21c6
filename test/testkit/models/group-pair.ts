import { expect } from 'vitest';
import type { Caller, Conversation, Message } from '../../../src/chat/context/types.js';
import { ChatError } from '../../../src/chat/errors/chat-error.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { groupOf, membersOf } from '../domain/group-requests.js';
import { allPages, login, password, say } from '../domain/test-chat.js';
import type { GroupStep } from './group-actions.js';
import { GroupModel, type Group, type Person, type Shown } from './group-model.js';
import { StreamLog } from './stream-log.js';

const both = ['direct', 'group'] as const;
type Of<Type extends GroupStep['type']> = Extract<GroupStep, { type: Type }>;

/** Somebody as the domain knows it. `streams`: with groups, and without. */
type Known = { readonly caller: Caller; readonly streams: readonly [StreamLog, StreamLog] };

/** Runs steps on the domain and on the model of groups, and compares all that people see. */
export class GroupPair {
  private readonly model = new GroupModel();
  private readonly known = new Map<Person, Known>();
  private readonly ids = new Map<Group, string>();
  /** Codes of invitations, by their names in the model. */
  private readonly codes = new Map<
    number,
    { readonly id: string; readonly code: string; readonly group: Group }
  >();

  constructor(
    private readonly nodes: readonly [Chat, Chat],
    private readonly clock: { now: number },
  ) {}

  async run(steps: readonly GroupStep[]): Promise<void> {
    for (const step of steps) {
      this.clock.now += 1;
      const [actual, expected] = await this.take(step);
      expect([step, actual]).toEqual([step, expected]);
    }
  }

  async start(names: readonly string[]): Promise<void> {
    for (const name of names) await this.createAccount(name, this.nodes[0]);
  }

  /** What everybody sees, on both nodes, and what their streams have brought. */
  async compare(): Promise<void> {
    for (const [person, known] of this.known) {
      if (!person.alive) continue;
      for (const chat of this.nodes) await this.compareViews(chat, person, known.caller);
      await this.compareStreams(person, known);
    }
  }

  async close(): Promise<void> {
    await Promise.all([...this.known.values()].flatMap(({ streams }) => streams.map((one) => one.cut())));
  }

  private async take(step: GroupStep): Promise<readonly [unknown, unknown]> {
    const chat = this.nodes[step.node === 0 ? 0 : 1];
    const person = this.model.person(step.who);
    const known = person && this.known.get(person);
    if (step.type === 'createAccount') return this.createAccount(step.who, chat);
    if (!person || !known) return [0, 0];
    if (step.type === 'create') return this.create(chat, person, known.caller, step);
    if (step.type === 'removeAccount') {
      this.model.removePerson(person);
      return [await answer(() => chat.accounts.delete(known.caller, { password })), undefined];
    }
    if (step.type === 'cut') {
      const stream = known.streams[step.back % 2 === 0 ? 0 : 1];
      await stream.cut();
      stream.follow(chat, step.back);
      return [0, 0];
    }
    const group = this.model.groups[step.group];
    const conversationId = group && this.ids.get(group);
    if (!group || conversationId === undefined) return [0, 0];
    if (step.type === 'invite') return this.invite(chat, person, known.caller, step, group);
    if (step.type === 'use' || step.type === 'revoke') {
      return this.invitation(chat, person, known.caller, step);
    }
    const actual = await answer(() => act(chat, known.caller, step, { conversationId, group }));
    return [shownOf(actual), shownOf(await answer(() => this.actOnModel(person, group, step)))];
  }

  private actOnModel(
    person: Person,
    group: Group,
    step: Exclude<
      GroupStep,
      Of<'create' | 'invite' | 'use' | 'revoke' | 'cut' | 'createAccount' | 'removeAccount'>
    >,
  ): unknown {
    const { model } = this;
    if (step.type === 'join') {
      // The handle of one that was deleted may be another's by now.
      const found = step.by === 'handle' ? model.withHandle(group.settings.handle) : group;
      if (!found) throw new ChatError('GROUP_NOT_FOUND');
      return model.join(person, found);
    }
    if (step.type === 'add') return model.add(person, group, step.names, step.allHistory);
    if (step.type === 'leave') return model.leave(person, group);
    if (step.type === 'remove') return model.remove(person, group, step.name, step.ban);
    if (step.type === 'role') return model.setRole(person, group, step.name, step.role);
    if (step.type === 'settings' || step.type === 'rights') {
      return model.update(person, group, settingsIn(step));
    }
    if (step.type === 'delete') return model.delete(person, group);
    if (step.type === 'send') return model.send(person, group, step.text, step.id);
    if (step.type === 'erase') return model.erase(person, group, step.seqs, step.forEveryone);
    return model.markRead(person, group, step.seq);
  }

  private async createAccount(name: string, chat: Chat): Promise<readonly [unknown, unknown]> {
    const actual = await answer(async () => {
      await chat.accounts.create({ username: name, password });
      return login(chat, name);
    });
    const expected = await answer(() => this.model.createPerson(name));
    if (typeof actual === 'string' || typeof expected === 'string') return [actual, expected];
    const caller = actual as Caller;
    const streams = [new StreamLog(caller, both), new StreamLog(caller, ['direct'])] as const;
    for (const stream of streams) stream.follow(chat);
    await Promise.all(streams.map((one) => one.until(({ body }) => body.type === 'heartbeat')));
    this.known.set(expected as Person, { caller, streams });
    return [0, 0];
  }

  private async create(chat: Chat, person: Person, caller: Caller, step: Of<'create'>) {
    const { handle, join, history, names } = step;
    const request = {
      title: 'Ops',
      topic: '',
      handle,
      join,
      history,
      posting: 'all',
      adding: 'all',
    } as const;
    const actual = await answer(() => chat.groups.create(caller, groupOf({ ...request, usernames: names })));
    const expected = await answer(() => this.model.create(person, request, names));
    if (typeof actual === 'string' || typeof expected === 'string') return [actual, expected] as const;
    this.ids.set(expected as Group, (actual as Conversation).id);
    return [0, 0] as const;
  }

  private async invite(chat: Chat, person: Person, caller: Caller, step: Of<'invite'>, group: Group) {
    const conversationId = this.ids.get(group) ?? '';
    const { most: maxUses, allHistory } = step;
    const request = { conversationId, expireTime: undefined, maxUses, allHistory };
    const actual = await answer(() => chat.groups.createInvitation(caller, request));
    const expected = await answer(() => this.model.invite(person, group, maxUses, allHistory));
    if (typeof actual === 'string' || typeof expected === 'string') return [actual, expected] as const;
    const { id, code } = actual as { id: string; code: string };
    this.codes.set(expected as number, { id, code, group });
    return [0, 0] as const;
  }

  private async invitation(chat: Chat, person: Person, caller: Caller, step: Of<'use' | 'revoke'>) {
    const found = this.codes.get(step.invitation);
    if (!found) return [0, 0] as const;
    const { id, code, group } = found;
    if (step.type === 'use') {
      const actual = await answer(() => chat.groups.join(caller, { invitation: code }));
      return [shownOf(actual), await answer(() => this.model.use(person, group, step.invitation))] as const;
    }
    const request = { conversationId: this.ids.get(group) ?? '', invitationId: id };
    const actual = await answer(() => chat.groups.revokeInvitation(caller, request));
    return [actual, await answer(() => this.model.revoke(person, group, step.invitation))] as const;
  }

  private async compareViews(chat: Chat, person: Person, caller: Caller): Promise<void> {
    const page = { pageSize: 200, pageToken: '' };
    const listed = (await chat.conversations.list(caller, { ...page, kinds: both })).items;
    const unread = (await chat.messages.listUnread(caller, { ...page, kinds: both })).items;
    for (const [group, id] of this.ids) {
      const member = this.model.member(person, group);
      const found = listed.find((one) => one.id === id);
      expect([person.name, found && viewOf(found)]).toEqual([
        person.name,
        member && this.model.view(group, member),
      ]);
      if (!member) {
        expect(await answer(() => read(chat, caller, id))).toBe('CONVERSATION_NOT_FOUND');
        continue;
      }
      expect([person.name, await read(chat, caller, id)]).toEqual([
        person.name,
        this.model.read(group, member),
      ]);
      const here = unread.filter(({ conversationId }) => conversationId === id);
      expect(here.map(toShown)).toEqual(this.model.unread(group, member));
      expect(await membersOf(chat, caller, id)).toEqual(this.model.list(group));
    }
  }

  private async compareStreams(person: Person, { caller, streams }: Known): Promise<void> {
    await say(this.nodes[0], caller, person.name, 'the end');
    for (const one of streams)
      await one.until(({ body }) => body.type === 'message' && body.message.text === 'the end');
    const [withGroups, without] = streams;
    for (const [group, id] of this.ids) {
      expect(without.events.filter(({ body }) => JSON.stringify(body).includes(id))).toEqual([]);
      const seqs = withGroups.seqs(id);
      const member = this.model.member(person, group);
      // Once and in order, and nothing that the person could not read.
      expect(seqs).toEqual([...new Set(seqs)].sort((a, b) => a - b));
      const may = group.members.find((one) => one.person === person)?.may;
      if (!group.deleted) expect(seqs.filter((seq) => !may?.has(seq))).toEqual([]);
      // The last thing that it was told is whether it is in.
      const told = withGroups.events.findLast(
        ({ body }) =>
          (body.type === 'conversation' && body.conversation.id === id) ||
          (body.type === 'left' && body.conversationId === id),
      );
      if (member || told)
        expect([person.name, told?.body.type]).toEqual([person.name, member ? 'conversation' : 'left']);
      if (!member) continue;
      const last = (all: readonly number[]) =>
        all.filter((seq) => seq >= member.since && !member.hidden.has(seq));
      expect([person.name, last(seqs)]).toEqual([person.name, last(group.log.map((_, i) => i + 1))]);
    }
  }
}

async function act(
  chat: Chat,
  caller: Caller,
  step: GroupStep,
  { conversationId, group }: { readonly conversationId: string; readonly group: Group },
): Promise<unknown> {
  const { groups, messages, conversations } = chat;
  const here = { conversationId };
  if (step.type === 'join') {
    const { handle } = group.settings;
    return groups.join(caller, step.by === 'handle' ? { handle: handle || 'none' } : here);
  }
  if (step.type === 'add') {
    return groups.addMembers(caller, { ...here, usernames: step.names, allHistory: step.allHistory });
  }
  if (step.type === 'leave') return groups.leave(caller, conversationId);
  if (step.type === 'remove')
    return groups.removeMember(caller, { ...here, username: step.name, ban: step.ban });
  if (step.type === 'role') return groups.setRole(caller, { ...here, username: step.name, role: step.role });
  if (step.type === 'settings' || step.type === 'rights') {
    return groups.update(caller, { ...groupOf(), title: undefined, ...here, ...settingsIn(step) });
  }
  if (step.type === 'delete') return groups.delete(caller, conversationId);
  if (step.type === 'send') {
    const { text, id: clientMessageId } = step;
    return (await messages.send(caller, { target: here, text, clientMessageId, knownSeq: undefined })).seq;
  }
  if (step.type === 'erase') return messages.delete(caller, { ...here, ...step });
  if (step.type === 'markRead') return conversations.markRead(caller, { ...here, seq: step.seq });
  throw new Error(`nobody does ${step.type} here`);
}

function settingsIn(step: Of<'settings' | 'rights'>) {
  if (step.type === 'rights') return { posting: step.posting, adding: step.adding };
  const { history, join, handle, title } = step;
  return { history, join, handle, title };
}

async function read(chat: Chat, caller: Caller, conversationId: string): Promise<Shown[]> {
  const query = { pageSize: 3, beforeSeq: undefined, afterSeq: 0, target: { conversationId } };
  const forward = await allPages((pageToken) => chat.messages.list(caller, { ...query, pageToken }));
  const back = await allPages((pageToken) =>
    chat.messages.list(caller, { ...query, afterSeq: undefined, pageToken }),
  );
  expect(back.reverse().map(({ seq }) => seq)).toEqual(forward.map(({ seq }) => seq));
  return forward.map(toShown);
}

function toShown({ seq, sender, text, deleted, event, mentions = [] }: Message): Shown {
  if (event) {
    const said = event.kind === 'role' ? event.role : event.text;
    return { seq, sender, text: [event.kind, ...event.members.map(({ username }) => username), said] };
  }
  const names = mentions.map(({ everyone, username }) => (everyone ? '@all' : username));
  return { seq, sender, text: deleted ? null : [text, ...names] };
}

function viewOf({ title, headSeq, readSeq, unreadCount, lastMessage, members, group }: Conversation) {
  return {
    title,
    handle: group?.handle,
    join: group?.join,
    history: group?.history,
    posting: group?.posting,
    headSeq,
    readSeq,
    unread: unreadCount,
    mentions: group?.mentionCount,
    last: lastMessage && toShown(lastMessage),
    role: group?.role,
    members: group?.memberCount,
    owners: members.map(({ username }) => username),
  };
}

/** Numbers and reasons; whatever else was returned is looked at later. */
function shownOf(outcome: unknown): unknown {
  return typeof outcome === 'object' ? undefined : outcome;
}

/** The result, or the reason for a refusal. */
async function answer(call: () => unknown): Promise<unknown> {
  try {
    return await call();
  } catch (error) {
    if (error instanceof ChatError) return error.reason;
    throw error;
  }
}
