import {
  ConversationKind,
  ConversationService,
  GroupJoin,
} from '../../src/api/holdfast/v1/conversation_pb.js';
import { FolderService } from '../../src/api/holdfast/v1/folder_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { PeopleService } from '../../src/api/holdfast/v1/people_pb.js';
import { TeamService } from '../../src/api/holdfast/v1/team_pb.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { targetOf, type Person } from '../stage/person.js';
import type { Scenario, Stage } from '../stage/stage.js';

const { createGroup, updateGroup, deleteGroup, listGroups, listConversations } = ConversationService.method;
const { joinGroup, leaveGroup, addMembers, removeMember, createInvitation } = ConversationService.method;
const { block, unblock, listBlocked } = PeopleService.method;
const { createFolder, setFolder, listFolders } = FolderService.method;

const ops = { title: 'Ops', handle: 'ops', join: GroupJoin.OPEN, clientGroupId: 'ops' };
/** Milliseconds after which an unused reservation of a handle has expired. */
const reservationTime = 11_000;

async function start(stage: Stage): Promise<[Person, Person, Person]> {
  await stage.start();
  return [await stage.owner('ann'), await stage.person('bob'), await stage.person('cat')];
}

/** For each person, the member counts of the channels in the sidebar. */
async function sidebars(...people: readonly Person[]): Promise<number[][]> {
  const kinds = [ConversationKind.GROUP];
  const lists = await Promise.all(people.map(async (person) => person.call(listConversations, { kinds })));
  return lists.map(({ conversations }) => conversations.map(({ memberCount }) => memberCount));
}

export const channelStories: readonly Scenario[] = [
  {
    name: 'channel-creation',
    async play(stage) {
      const [ann, bob, cat] = await start(stage);
      await cat.call(block, { username: 'ann' });
      await stage.withFaults(async () => ann.call(createGroup, { ...ops, usernames: ['bob', 'cat'] }));
      stage.expect('there is one channel, without the blocker', await sidebars(ann, bob, cat), [
        [2],
        [2],
        [],
      ]);
      stage.skip(reservationTime);
      stage.expect('the handle is taken', (await bob.attempt(createGroup, ops)).reason, 'HANDLE_TAKEN');
    },
  },
  {
    name: 'channel-unnamed',
    async play(stage) {
      const people = await start(stage);
      const request = { unnamed: true, usernames: ['ann', 'bob', 'cat'] };
      await stage.withFaults(async () =>
        Promise.all(people.slice(1).map(async (person, i) => person.through(i).call(createGroup, request))),
      );
      stage.expect('the same people get one conversation', await sidebars(...people), [[3], [3], [3]]);
    },
  },
  {
    name: 'channel-handle',
    async play(stage) {
      const [ann, bob, cat] = await start(stage);
      const first = (await ann.call(createGroup, ops)).conversation?.id ?? '';
      const second = await stage.channel(bob);
      stage.skip(reservationTime);
      await stage.withFaults(async () => {
        await ann.call(updateGroup, { conversationId: first, handle: 'dev' });
        await bob.call(updateGroup, { conversationId: second, handle: 'ops', join: GroupJoin.OPEN });
      });
      const { groups } = await cat.call(listGroups, {});
      const found = Object.fromEntries(groups.map(({ handle, id }) => [handle, id]));
      stage.expect('each handle leads to its channel', found, { dev: first, ops: second });
    },
  },
  {
    name: 'channel-invitation',
    async play(stage) {
      const [ann, bob, cat] = await start(stage);
      const conversationId = await stage.channel(ann);
      const outcomes = await stage.withFaults(async () => {
        const { invitation } = await ann.call(createInvitation, { conversationId, maxUses: 1 });
        const target = { case: 'invitation', value: invitation?.code ?? '' } as const;
        return Promise.all(
          [bob, cat].map(async (person, i) => person.through(i).attempt(joinGroup, { target })),
        );
      });
      const told = outcomes.map(({ response }) => (response ? [2] : []));
      stage.expect('one person gets in, and knows it', await sidebars(ann, bob, cat), [[2], ...told]);
    },
  },
  {
    name: 'channel-ban',
    async play(stage) {
      const [ann, bob, cat] = await start(stage);
      const conversationId = (await ann.call(createGroup, ops)).conversation?.id ?? '';
      const target = targetOf(conversationId);
      await stage.withFaults(async () => {
        await bob.call(joinGroup, { target });
        await ann.call(addMembers, { conversationId, usernames: ['cat'] });
        await ann.attempt(removeMember, { conversationId, username: 'bob', ban: true });
        await ann.attempt(leaveGroup, { conversationId });
      });
      stage.expect('one member is left', await sidebars(ann, bob, cat), [[], [], [1]]);
      stage.expect('the ban lasts', (await bob.attempt(joinGroup, { target })).reason, 'BANNED');
      stage.expect(
        'the last member is the owner',
        (await cat.attempt(deleteGroup, { conversationId })).reason,
        '',
      );
    },
  },
  {
    name: 'channel-deletion',
    async play(stage) {
      const [ann, bob, cat] = await start(stage);
      const conversationId =
        (await ann.call(createGroup, { ...ops, usernames: ['bob'] })).conversation?.id ?? '';
      const target = targetOf(conversationId);
      await bob.say(conversationId, 'secret');
      const { folderId } = await bob.call(createFolder, { name: 'Work' });
      await stage.withFaults(async () => {
        await bob.call(setFolder, { conversationId, folderId });
        await Promise.all([
          cat.through(1).attempt(joinGroup, { target }),
          ann.attempt(deleteGroup, { conversationId }),
        ]);
      });
      stage.expect('nobody has the channel', await sidebars(ann, bob, cat), [[], [], []]);
      stage.expect('the folder is empty', (await bob.call(listFolders, {})).folders[0]?.conversationIds, []);
      const { reason } = await bob.attempt(MessageService.method.listMessages, { target });
      stage.expect("members can't read it", reason, 'CONVERSATION_NOT_FOUND');
      const rows = (): number =>
        stage.cluster.environment.data.keys(partitions.conversation.of(conversationId)).length;
      await stage.eventually('only its head is stored', rows, 1);
      stage.expect('the handle is free', (await bob.attempt(createGroup, ops)).reason, '');
    },
  },
  {
    name: 'team-creation',
    async play(stage) {
      const [ann, bob, cat] = await start(stage);
      const conversationId = await stage.channel(ann);
      await stage.withFaults(async () => {
        await ann.attempt(TeamService.method.createTeam, { name: 'sre', usernames: ['bob', 'cat'] });
        await ann.call(TeamService.method.addTeamToGroup, { name: 'sre', conversationId });
      });
      stage.expect('the team is in the channel', await sidebars(ann, bob, cat), [[3], [3], [3]]);
    },
  },
  {
    name: 'direct-conversation',
    async play(stage) {
      const [ann, bob] = await start(stage);
      await stage.withFaults(async () => Promise.all([ann.say(bob, 'hi'), bob.through(1).say(ann, 'hello')]));
      for (const person of [ann, bob]) {
        const { conversations } = await person.call(listConversations, {});
        stage.expect(
          'one conversation has both messages',
          conversations.map(({ headSeq }) => headSeq),
          [2n],
        );
      }
    },
  },
  {
    name: 'blocking',
    async play(stage) {
      const [ann, bob] = await start(stage);
      for (const blocks of [true, false]) {
        await stage.withFaults(async () => {
          await (blocks ? ann.call(block, { username: 'bob' }) : ann.call(unblock, { username: 'bob' }));
        });
        await bob.say(ann, 'hi');
        const { conversations } = await ann.call(listConversations, {});
        stage.expect(
          'the list shows the block',
          (await ann.call(listBlocked, {})).people.length,
          blocks ? 1 : 0,
        );
        stage.expect('a block hides messages', conversations[0]?.unreadCount ?? 0n, blocks ? 0n : 1n);
      }
    },
  },
];
