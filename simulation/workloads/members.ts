import { AccountService } from '../../src/api/holdfast/v1/account_pb.js';
import { BotService } from '../../src/api/holdfast/v1/bot_pb.js';
import { UrgentMode } from '../../src/api/holdfast/v1/content_pb.js';
import {
  ConversationKind,
  ConversationService,
  GroupJoin,
  MemberRole,
} from '../../src/api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { MonitorService } from '../../src/api/holdfast/v1/monitor_pb.js';
import { OnCallService } from '../../src/api/holdfast/v1/on_call_pb.js';
import { PeopleService } from '../../src/api/holdfast/v1/people_pb.js';
import { TeamService } from '../../src/api/holdfast/v1/team_pb.js';
import { asBuffer } from '../../src/platform/as-buffer.js';
import { targetOf, type Person } from '../stage/person.js';
import { password, type Problem, type Scenario, type Stage } from '../stage/stage.js';
import { rowName } from '../store/row-name.js';
import { repeat, swarm } from './swarm.js';

type Action = (who: Person, conversationId: string, username: string) => Promise<unknown>;

const rpc = ConversationService.method;
/** The tables that may name somebody who has deleted their account. */
const logs = ['log', 'signInLog', 'block', 'notice'];

/** G7, G8, G11. People join, leave, own things and delete their accounts, all at once. */
export const members: Scenario = {
  name: 'members',
  weight: 4,
  async play(stage) {
    const { random } = stage;
    await stage.start();
    const people = await Promise.all(
      ['annika', 'benedict', 'catalina', 'danilo'].map(async (name) => stage.person(name)),
    );
    const channels = [await stage.channel(random.pick(people), ...random.pickSome(people, 2))];
    const next = swarm(random, actionsOf(stage, channels), 'add');
    const leavers = people.filter(() => random.chance(0.4));
    const act = async (who: Person): Promise<void> =>
      repeat(stage, 10, 60, async () =>
        next()(who, random.pick(channels.slice(-2)), random.pick(people).username),
      );
    const leave = async (who: Person): Promise<void> =>
      repeat(stage, 1, 400, async () => who.attempt(AccountService.method.deleteAccount, { password }));
    const devices = [...people, ...people].map((who) => who.through(random.int(0, 5)));
    await stage.withFaults(async () => Promise.all([...devices.map(act), ...leavers.map(leave)]), 400);
    await stage.settle(() => Promise.resolve(leavers.flatMap((who) => tracesOf(stage, who))));
    for (const who of people.filter((one) => !leavers.includes(one)))
      await checkChannels(stage, who, channels);
  },
};

function actionsOf({ random, operator }: Stage, channels: string[]): Record<string, Action> {
  const handle = (): string => random.pick(['one', 'two', 'three']);
  const newName = (): string => `name${random.int(0, 1e6)}`;
  const content = { type: { case: 'urgent', value: { mode: UrgentMode.ANY } } } as const;
  const message = (): object => ({
    text: 'hello',
    clientMessageId: newName(),
    ...(random.chance(0.3) && { content }),
  });
  return {
    async create(who, _, username) {
      const { response } = await who.once(rpc.createGroup, {
        title: 'Ops',
        handle: handle(),
        join: GroupJoin.OPEN,
        usernames: [username],
      });
      if (response?.conversation) channels.push(response.conversation.id);
    },
    rename: async (who, conversationId) => who.once(rpc.updateGroup, { conversationId, handle: handle() }),
    add: async (who, conversationId, username) =>
      who.once(rpc.addMembers, { conversationId, usernames: [username] }),
    remove: async (who, conversationId, username) =>
      who.once(rpc.removeMember, { conversationId, username, ban: random.chance(0.2) }),
    join: async (who) => who.once(rpc.joinGroup, { target: { case: 'handle', value: handle() } }),
    leave: async (who, conversationId) => who.once(rpc.leaveGroup, { conversationId }),
    role: async (who, conversationId, username) =>
      who.once(rpc.setRole, {
        conversationId,
        username,
        role: random.pick([MemberRole.OWNER, MemberRole.MEMBER]),
      }),
    delete: async (who, conversationId) =>
      random.chance(0.3) && who.once(rpc.deleteGroup, { conversationId }),
    say: async (who, id) =>
      who.once(MessageService.method.sendMessage, { target: targetOf(id), ...message() }),
    direct: async (who, _, value) =>
      who.once(MessageService.method.sendMessage, { target: { case: 'username', value }, ...message() }),
    block: async (who, _, username) => who.once(PeopleService.method.block, { username }),
    list: async (who) => who.once(rpc.listConversations, { kinds: [ConversationKind.GROUP] }),
    bot: async (who, conversationId) =>
      who.once(BotService.method.createBot, { conversationId, name: handle() }),
    monitor: async (who, conversationId) =>
      who.once(MonitorService.method.createHeartbeatMonitor, {
        conversationId,
        name: newName(),
        periodSeconds: 3_600,
        graceSeconds: 300,
      }),
    team: async (_who, _id, username) =>
      operator.once(TeamService.method.createTeam, { name: newName(), usernames: [username] }),
    async schedule(who, _, username) {
      const layers = [{ people: [username], start: '2027-01-01T09:00', turnHours: 24 }];
      await who.once(OnCallService.method.createSchedule, {
        settings: { name: newName(), timeZone: 'UTC', layers },
      });
    },
  };
}

function tracesOf({ cluster }: Stage, { username }: Person): Problem[] {
  return cluster.environment.data
    .entries({ start: Buffer.of(0), end: Buffer.of(255), limit: Infinity })
    .filter(
      ({ key, value }) =>
        [key, value].some((bytes) => asBuffer(bytes).includes(username)) && !logs.includes(rowName(key)),
    )
    .map(({ key }) => [`G8: a deleted person's name stays in ${rowName(key)}`, username]);
}

async function checkChannels(stage: Stage, who: Person, channels: readonly string[]): Promise<void> {
  const own: string[] = [];
  for (const conversationId of channels) {
    const { response } = await who.attempt(rpc.listMembers, { conversationId });
    const isMember = response?.members.some(({ username }) => username === who.username) ?? false;
    const { reason } = await who.attempt(MessageService.method.listMessages, {
      target: targetOf(conversationId),
    });
    stage.expect('only members read a channel (G11)', reason === '', isMember);
    if (isMember) own.push(conversationId);
  }
  for (const { index } of stage.cluster.nodes) {
    const listed = async (): Promise<string[]> => {
      const { conversations } = await who
        .through(index)
        .call(rpc.listConversations, { kinds: [ConversationKind.GROUP] });
      return channels.filter((id) => conversations.some((one) => one.id === id));
    };
    await stage.eventually('each node lists the channels of a member (G6)', listed, own);
  }
}
