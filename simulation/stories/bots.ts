import { BotReach, BotScope, BotService, HookEvent } from '../../src/api/holdfast/v1/bot_pb.js';
import { ConversationService, MemberRole } from '../../src/api/holdfast/v1/conversation_pb.js';
import { InteractionService } from '../../src/api/holdfast/v1/interaction_pb.js';
import { interactionTables } from '../../src/features/integrations/bots/interactions/interaction-tables.js';
import type { HookClient } from '../../src/features/integrations/bots/outgoing-hooks/hook-client.js';
import { readRows } from '../../src/chat/store-access/read-rows.js';
import type { Scenario, Stage } from '../stage/stage.js';

type SentEvent = { readonly id: string; readonly type: string; readonly message?: { readonly text: string } };

const { addBot, createBot, createBotToken, createHook, listBots, removeBot, resumeHook, updateBot } =
  BotService.method;
const { createGroup, deleteGroup, listMembers } = ConversationService.method;
const { listEphemeral, listPresses, postEphemeral, pressButton } = InteractionService.method;

const url = 'https://hooks.example/builds';
const hour = 3_600_000;

/** Ann's channel with a bot. `receiver.events`: the events that it has accepted, by ID. */
async function setUp(stage: Stage) {
  const receiver = { status: 200, events: new Map<string, string>() };
  const caller: HookClient = {
    accepts: () => true,
    call({ body }) {
      const { id, type, message } = JSON.parse(body) as SentEvent;
      if (receiver.status === 200) receiver.events.set(id, message?.text ?? type);
      return Promise.resolve({
        status: receiver.status,
        problem: '',
        wait: 0,
        type: 'text/plain',
        body: 'Done',
      });
    },
  };
  await stage.start(() => ({ hooks: { caller } }));
  const ann = await stage.person('ann');
  const conversationId = await stage.channel(ann);
  const bot = await stage.bot(ann, conversationId, 'builds');
  return { ann, bot, conversationId, builds: { conversationId, name: 'builds' }, receiver };
}

export const botStories: readonly Scenario[] = [
  {
    name: 'bot-creation',
    async play(stage) {
      await stage.start();
      const ann = await stage.person('ann');
      const conversationId = await stage.channel(ann);
      await stage.withFaults(async () => ann.attempt(createBot, { conversationId, name: 'builds' }));
      const { bots } = await ann.call(listBots, { conversationId });
      stage.expect('the channel has one bot', bots.length, 1);
    },
  },
  {
    name: 'bot-token',
    async play(stage) {
      await stage.start();
      const ann = await stage.person('ann');
      const builds = { conversationId: await stage.channel(ann), name: 'builds' };
      const { token } = await stage.withFaults(async () => {
        await ann.attempt(createBot, builds);
        await ann.attempt(createHook, { ...builds, url, command: 'deploy' });
        return ann.call(createBotToken, { ...builds, scope: BotScope.WRITE });
      });
      stage.expect(
        'the token works',
        (await stage.device('builds', token).attempt(listPresses, {})).reason,
        '',
      );
      stage.expect('the bot has its command', (await ann.call(listBots, builds)).bots[0]?.commands, [
        'deploy',
      ]);
    },
  },
  {
    name: 'bot-sharing-and-removal',
    async play(stage) {
      const { ann, bot, builds } = await setUp(stage);
      const other = { ...builds, conversationId: await stage.channel(ann) };
      await ann.call(createHook, { ...builds, url, command: 'deploy' });
      await stage.withFaults(async () => {
        await ann.call(updateBot, { ...builds, available: true, displayName: 'Builds' });
        await ann.call(addBot, other);
        await stage.drain();
        const names = (await ann.call(listBots, other)).bots.map(({ displayName }) => displayName);
        stage.expect('the other channel has the bot', names, ['Builds']);
        await ann.attempt(removeBot, builds);
      });
      for (const channel of [builds, other])
        stage.expect('the bot has left', (await ann.call(listMembers, channel)).members.length, 1);
      stage.expect('the token is revoked', (await bot.attempt(listPresses, {})).reason, 'SESSION_ENDED');
    },
  },
  {
    name: 'bot-creates-channel',
    async play(stage) {
      const { ann, builds } = await setUp(stage);
      const { token } = await ann.call(createBotToken, {
        ...builds,
        scope: BotScope.MANAGE,
        reach: BotReach.ALL,
      });
      const request = { title: 'Incident', usernames: ['ann'], clientGroupId: crypto.randomUUID() };
      const { conversation } = await stage.withFaults(async () =>
        stage.device('builds', token).call(createGroup, request),
      );
      const channel = { conversationId: conversation?.id ?? '' };
      const roles = (await ann.call(listMembers, channel)).members.map(({ role }) => role);
      stage.expect('both own the channel', roles, [MemberRole.OWNER, MemberRole.OWNER]);
      stage.expect('the channel lists the bot', (await ann.call(listBots, channel)).bots.length, 1);
    },
  },
  {
    name: 'bot-of-deleted-channel',
    jobs: ['bot_hooks'],
    async play(stage) {
      const { ann, bot, builds, conversationId } = await setUp(stage);
      const other = { ...builds, conversationId: await stage.channel(ann) };
      await stage.withFaults(async () => {
        await ann.attempt(deleteGroup, { conversationId });
        await stage.wait(2_000);
      });
      await stage.eventually(
        'the name is free',
        async () => (await ann.attempt(createBot, other)).reason,
        '',
      );
      stage.expect('the token is revoked', (await bot.attempt(listPresses, {})).reason, 'SESSION_ENDED');
    },
  },
  {
    name: 'hook-stop-and-resume',
    async play(stage) {
      const { ann, builds, conversationId, receiver } = await setUp(stage);
      const { hook } = await ann.call(createHook, { ...builds, url, events: [HookEvent.MESSAGES] });
      const isStopped = async () => (await ann.call(listBots, builds)).bots[0]?.hooks[0]?.stopped;
      receiver.status = 410;
      await stage.withFaults(async () => {
        for (const text of ['one', 'two']) await ann.say(conversationId, text);
        await stage.eventually('the hook stops', isStopped, true);
        receiver.status = 200;
        await ann.call(resumeHook, { conversationId, hookId: hook?.id ?? '' });
        await stage.eventually('the hook catches up', () => receiver.events.size, 2);
      });
      stage.expect('each message is one event, in order', [...receiver.events.values()], ['one', 'two']);
      stage.expect('the stop is announced once', (await ann.messages(conversationId)).length, 3);
    },
  },
  {
    name: 'slash-command',
    async play(stage) {
      const { ann, builds, conversationId, receiver } = await setUp(stage);
      await ann.call(createHook, { ...builds, url, command: 'deploy' });
      await stage.withFaults(async () => {
        await ann.say(conversationId, '/deploy');
        await stage.wait(3_000);
      });
      const texts = async () => (await ann.messages(conversationId)).map(({ text }) => text);
      await stage.eventually('the command has one reply', texts, ['/deploy', 'Done']);
      stage.expect('the command is one event', receiver.events.size, 1);
    },
  },
  {
    name: 'button-press',
    jobs: ['bot_hooks'],
    async play(stage) {
      const { ann, bot, builds, conversationId, receiver } = await setUp(stage);
      await ann.call(createHook, { ...builds, url, events: [HookEvent.BUTTONS] });
      const question = { text: 'Deploy?', buttons: [{ id: 'yes', label: 'Yes' }], clientReplyId: 'reply' };
      await stage.withFaults(async () => {
        const { reply } = await bot.call(postEphemeral, {
          ...question,
          conversationId,
          accountId: ann.accountId,
        });
        await ann.call(pressButton, {
          conversationId,
          ephemeralId: reply?.id ?? '',
          buttonId: 'yes',
          clientPressId: 'press',
        });
        await stage.drain();
        await stage.eventually(
          'the press is confirmed',
          async () => (await bot.call(listPresses, {})).presses,
          [],
        );
        stage.expect('Ann sees one reply', (await ann.call(listEphemeral, {})).replies.length, 1);
        stage.skip(26 * hour);
        await stage.wait(500);
      });
      stage.expect('the press is one event', [...receiver.events.values()], ['button.pressed']);
      // The next sweep completes an interrupted one.
      stage.skip(hour);
      const stored = async () =>
        readRows(stage.cluster.environment.data.frozen(), interactionTables.ephemeral.range(ann.accountId));
      await stage.eventually('the expired reply is deleted', stored, []);
    },
  },
];
