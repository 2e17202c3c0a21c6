import fc from 'fast-check';
import type { Caller } from '../../../src/chat/context/types.js';
import { ChatError } from '../../../src/chat/errors/chat-error.js';
import { login, password, type TestChat } from '../domain/test-chat.js';

export const people = ['ann', 'ben', 'cat', 'dan', 'eve'] as const;
const name = fc.constantFrom(...people);
const at = fc.integer({ min: 0, max: 1 });
const seq = fc.integer({ min: 1, max: 40 });
const flag = fc.boolean();
const common = { who: name, at };

/** What one of five people does with one of two groups. */
export const groupStep = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.record({ type: fc.constant('create' as const), ...common, whom: name, open: flag }),
  },
  {
    weight: 20,
    arbitrary: fc.record({
      type: fc.constant('send' as const),
      ...common,
      text: fc.constantFrom('hi', '@ben', 'hi @cat and @dan', '@all'),
      id: fc.integer({ min: 0, max: 99 }),
      count: fc.integer({ min: 1, max: 12 }),
    }),
  },
  {
    weight: 6,
    arbitrary: fc.record({
      type: fc.constant('delete' as const),
      ...common,
      seqs: fc.uniqueArray(seq, { minLength: 1, maxLength: 3 }),
      forEveryone: flag,
    }),
  },
  { weight: 4, arbitrary: fc.record({ type: fc.constant('read' as const), ...common, seq }) },
  { weight: 4, arbitrary: fc.record({ type: fc.constant('join' as const), ...common }) },
  { weight: 3, arbitrary: fc.record({ type: fc.constant('leave' as const), ...common }) },
  {
    weight: 6,
    arbitrary: fc.record({ type: fc.constant('add' as const), ...common, whom: name, all: flag }),
  },
  {
    weight: 3,
    arbitrary: fc.record({ type: fc.constant('remove' as const), ...common, whom: name, ban: flag }),
  },
  {
    weight: 3,
    arbitrary: fc.record({
      type: fc.constant('role' as const),
      ...common,
      whom: name,
      role: fc.constantFrom('owner' as const, 'moderator' as const, 'member' as const),
    }),
  },
  { weight: 2, arbitrary: fc.record({ type: fc.constant('history' as const), ...common, all: flag }) },
  { weight: 2, arbitrary: fc.record({ type: fc.constant('quiet' as const), ...common, forever: flag }) },
  { weight: 2, arbitrary: fc.record({ type: fc.constant('invite' as const), ...common, all: flag }) },
  { weight: 2, arbitrary: fc.record({ type: fc.constant('accept' as const), ...common }) },
  { weight: 1, arbitrary: fc.record({ type: fc.constant('end' as const), ...common }) },
  { weight: 1, arbitrary: fc.record({ type: fc.constant('deleteAccount' as const), ...common }) },
);

export type GroupStep = typeof groupStep extends fc.Arbitrary<infer T> ? T : never;

/** Five people and two groups of one server. Every step is answered with what it returns, or why it is refused. */
export class GroupPeople {
  private readonly callers = new Map<string, Caller>();
  /** The last invitation to each group. */
  private readonly codes = new Map<number, string>();
  private readonly ids = new Map<number, string>();

  private constructor(readonly test: TestChat) {}

  static async start(test: TestChat): Promise<GroupPeople> {
    const all = new GroupPeople(test);
    for (const one of people) all.callers.set(one, await test.join(one));
    return all;
  }

  /** The same people on another server that has the same data, where everyone logs in again. */
  async on(test: TestChat): Promise<GroupPeople> {
    test.clock.now = this.test.clock.now;
    const all = new GroupPeople(test);
    for (const one of this.names()) all.callers.set(one, await login(test.chat, one));
    for (const [i, id] of this.ids) all.ids.set(i, id);
    for (const [i, code] of this.codes) all.codes.set(i, code);
    return all;
  }

  /** The same people, still logged in, on another server that has the same store. */
  through(test: TestChat): GroupPeople {
    const all = new GroupPeople(test);
    for (const [one, caller] of this.callers) all.callers.set(one, caller);
    for (const [i, id] of this.ids) all.ids.set(i, id);
    return all;
  }

  /** Who has an account. */
  names(): string[] {
    return [...this.callers.keys()];
  }

  async run(steps: readonly GroupStep[]): Promise<unknown[]> {
    const answers: unknown[] = [];
    for (const step of steps) answers.push(await this.take(step));
    return answers;
  }

  async take(step: GroupStep): Promise<unknown> {
    this.test.clock.now += 1;
    const caller = this.callers.get(step.who);
    if (!caller) return undefined;
    try {
      return await this.act(caller, step);
    } catch (error) {
      if (error instanceof ChatError) return error.reason;
      throw error;
    }
  }

  private async act(caller: Caller, step: GroupStep): Promise<unknown> {
    const { chat } = this.test;
    const conversationId = this.ids.get(step.at) ?? `g${'x'.repeat(22)}`;
    const { groups, conversations, messages } = chat;
    switch (step.type) {
      case 'create': {
        const request = {
          title: `Group ${step.at}`,
          usernames: [step.whom],
          clientGroupId: String(step.at),
          handle: `group${step.at}`,
          join: step.open ? ('open' as const) : undefined,
        };
        const { id } = await groups.create(caller, request);
        this.ids.set(step.at, id);
        return id;
      }
      case 'send': {
        const seqs: number[] = [];
        for (let i = 0; i < step.count; i += 1) {
          const clientMessageId = `${step.id + i}`;
          const message = {
            target: { conversationId },
            text: step.text,
            clientMessageId,
            knownSeq: undefined,
          };
          seqs.push((await messages.send(caller, message)).seq);
        }
        return seqs;
      }
      case 'delete':
        return messages.delete(caller, { conversationId, ...step });
      case 'read':
        return conversations.markRead(caller, { conversationId, seq: step.seq });
      case 'join':
        return (await groups.join(caller, { conversationId })).readSeq;
      case 'leave':
        return groups.leave(caller, conversationId);
      case 'add': {
        const request = { conversationId, usernames: [step.whom], allHistory: step.all };
        return (await groups.addMembers(caller, request)).group?.memberCount;
      }
      case 'remove':
        return (await groups.removeMember(caller, { conversationId, username: step.whom, ban: step.ban }))
          .group?.memberCount;
      case 'role':
        return (await groups.setRole(caller, { conversationId, username: step.whom, role: step.role })).group
          ?.role;
      case 'history': {
        const history = step.all ? 'all' : 'sinceJoining';
        const request = { conversationId, history } as const;
        return (await groups.update(caller, request)).headSeq;
      }
      case 'quiet': {
        const until = this.test.clock.now + 1_000_000;
        const notifications = step.forever
          ? { level: 'none' as const }
          : { level: 'mentions' as const, until };
        return conversations.setNotifications(caller, { conversationId, notifications });
      }
      case 'invite': {
        const request = { conversationId, expireTime: undefined, maxUses: 2, allHistory: step.all };
        const { code } = await groups.createInvitation(caller, request);
        this.codes.set(step.at, code);
        return undefined;
      }
      case 'accept':
        return (await groups.join(caller, { invitation: this.codes.get(step.at) ?? '' })).readSeq;
      case 'end':
        return groups.delete(caller, conversationId);
      case 'deleteAccount':
        this.callers.delete(step.who);
        return chat.accounts.delete(caller, { password });
    }
  }
}
