// A commit about a bot is on its way while a rival completes on another node.
import { describe, expect, it } from 'vitest';
import { partitions } from '../../../src/chat/tables/partitions.js';
import { tables } from '../../../src/chat/tables/tables.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { botEventTables } from '../../../src/features/integrations/bots/event-queue/bot-event-tables.js';
import { interactionTables } from '../../../src/features/integrations/bots/interactions/interaction-tables.js';
import { noHookClient } from '../../../src/features/integrations/bots/outgoing-hooks/hook-client.js';
import { botTables } from '../../../src/features/integrations/bots/tables.js';
import { integrationTables } from '../../../src/features/integrations/webhooks/tables.js';
import { noJsonFields, noRules } from '../../../src/model/content/integrations.js';
import { operator, reasonOf } from '../../testkit/domain/admin.js';
import { hour, titled } from '../../testkit/domain/bots.js';
import { groupOf, write } from '../../testkit/domain/group-requests.js';
import { rule } from '../../testkit/domain/integrations.js';
import { startRaces } from '../../testkit/domain/races.js';
import { startChat } from '../../testkit/domain/test-chat.js';

const hooks = { caller: { ...noHookClient, accepts: () => true } };

/** Ann's channel has no bot yet. `ci` names the one that the tests create. */
async function start() {
  const world = await startRaces({ hooks });
  const { chat, slowContext, clock, ann, id, whenHeld } = world;
  return {
    ...world,
    ci: { conversationId: id, name: 'ci' },
    bots: async () => chat.bots.list(ann, id),
    deleteAccount: async (username = 'ci[bot]', node = chat) =>
      node.administration.delete(operator, { username, freeName: true }),
    runJobs: async () => startChat({ store: slowContext.store, clock, hooks }).then(whenHeld),
  };
}

/** The bot has asked a question with a button. */
async function startWithBot() {
  const world = await start();
  const { chat, ben, id: conversationId } = world;
  const { caller: bot } = await world.addBot('ci', 'write');
  const { seq } = await chat.messages.send(bot, {
    target: { conversationId },
    text: 'Deploy?',
    content: { type: 'buttons', buttons: [{ id: 'yes', label: 'Yes' }] },
    clientMessageId: 'a',
    knownSeq: undefined,
  });
  const taken: string[] = [];
  return {
    ...world,
    bot,
    taken,
    press: async (node: Chat) =>
      node.presses.press(ben, { conversationId, seq, buttonId: 'yes', clientPressId: 'a' }),
    reply: async (node: Chat) =>
      node.ephemeral.post(bot, {
        conversationId,
        accountId: ben.accountId,
        text: 'Psst',
        clientReplyId: 'a',
      }),
    /** Takes and confirms all events. */
    connect: async (node: Chat) => {
      const queue = node.botEvents.queue(bot);
      await queue.start();
      for (let events = await queue.take(); events; events = await queue.take()) {
        taken.push(...events.map(({ type }) => type));
        await queue.confirm(events);
      }
    },
    listen: (node: Chat) => async () => {
      taken.push(...((await node.botEvents.queue(bot).take()) ?? []).map(({ type }) => type));
    },
  };
}

describe('a bot that two requests create', () => {
  it.each([
    ['is recorded', tables.bot, 0],
    ['is confirmed', tables.bot, 1],
    ['gets its account', tables.account, 0],
  ])('keeps its settings when the slower one %s', async (_, table, before) => {
    const { chat, slow, ann, ci, bots, race } = await start();
    const settings = { available: true, displayName: 'Builds' };
    await race(
      table,
      async () => slow.bots.create(ann, ci),
      ...Array<undefined>(before),
      async () => {
        await chat.bots.create(ann, ci);
        await chat.bots.update(ann, { ...ci, ...settings });
      },
    );
    expect(await bots()).toMatchObject([settings]);
  });

  it("can't reply once it is disabled", async () => {
    const { chat, slow, ann, ben, id: conversationId, ci, addBot, race } = await start();
    const reply = { conversationId, accountId: ben.accountId, text: 'Psst', clientReplyId: 'a' };
    let send = async (): Promise<unknown> => Promise.resolve();
    await race(
      tables.profile,
      async () => slow.bots.create(ann, ci),
      async () => {
        const { caller } = await addBot('ci', 'write');
        send = async () => chat.ephemeral.post(caller, reply);
        await chat.administration.disable(operator, { username: 'ci[bot]' });
      },
    );
    expect([await reasonOf(send()), await chat.ephemeral.list(ben)]).toEqual(['SESSION_ENDED', []]);
  });
});

describe("a bot with a deleted bot's name stays in its channel", () => {
  it('when a second node completes the deletion', async () => {
    const { slow, bots, addBot, deleteAccount, race } = await start();
    await addBot('ci');
    await race(
      tables.bot,
      async () => deleteAccount('ci[bot]', slow),
      async () => {
        await reasonOf(deleteAccount());
        await addBot('ci');
      },
    );
    expect(await bots()).toHaveLength(1);
  });

  it('when the deleted one is shared', async () => {
    const { slow, ann, ci, bots, addBot, deleteAccount, race } = await start();
    await addBot('ci');
    await race(
      tables.bot,
      async () => slow.bots.update(ann, { ...ci, available: true }),
      async () => {
        await deleteAccount();
        await addBot('ci');
      },
    );
    expect(await bots()).toHaveLength(1);
  });

  it('when the deleted one is added to that channel', async () => {
    const { chat, slow, ann, ci, addBot, deleteAccount, race } = await start();
    await addBot('ci');
    await chat.bots.update(ann, { ...ci, available: true });
    const other = { ...ci, conversationId: (await chat.groups.create(ann, groupOf())).id };
    await race(
      tables.bot,
      async () => slow.bots.add(ann, other),
      async () => {
        await deleteAccount();
        await chat.bots.create(ann, other);
      },
    );
    expect(await chat.bots.list(ann, other.conversationId)).toHaveLength(1);
  });

  it('when the deleted one is swept', async () => {
    const { clock, bots, addBot, deleteAccount, runJobs, race } = await start();
    await addBot('ci');
    await deleteAccount();
    clock.now += 2 * hour;
    await race(tables.bot, runJobs, async () => addBot('ci'));
    expect(await bots()).toHaveLength(1);
  });
});

describe('a bot gets', () => {
  it('a message once if two first connections start', async () => {
    const { chat, slow, ann, id, taken, connect, race } = await startWithBot();
    await race(
      botEventTables.queue,
      async () => connect(slow),
      async () => {
        await connect(chat);
        await write(chat, ann, id, 'Hi');
        await connect(chat);
      },
    );
    expect(taken).toEqual(['message']);
  });

  it('a press through one of two connections', async () => {
    const { chat, slow, taken, connect, listen, press, race } = await startWithBot();
    await connect(chat);
    await press(chat);
    await race(botEventTables.event, listen(slow), listen(chat));
    expect(taken).toEqual(['press']);
  });

  it('a repeated press once', async () => {
    const { chat, slow, taken, connect, press, race } = await startWithBot();
    await race(
      interactionTables.press,
      async () => press(slow),
      async () => {
        await press(chat);
        await connect(chat);
      },
    );
    await connect(chat);
    expect(taken).toEqual(['press']);
  });
});

describe('an ephemeral reply', () => {
  it('stays dismissed while its bot replaces it', async () => {
    const { chat, slow, ben, bot, reply, race } = await startWithBot();
    const { id } = await reply(chat);
    await race(
      interactionTables.ephemeral,
      async () => slow.ephemeral.replace(bot, { id, accountId: ben.accountId, text: 'Done' }),
      async () => chat.ephemeral.dismiss(ben, { id }),
    );
    expect(await chat.ephemeral.list(ben)).toEqual([]);
  });

  it('is not kept for a deleted account', async () => {
    const { slow, store, ben, reply, deleteAccount, race } = await startWithBot();
    await race(
      interactionTables.ephemeral,
      async () => reply(slow),
      async () => deleteAccount('ben'),
    );
    expect(await store.count(partitions.user.of(ben.accountId))).toBe(0);
  });
});

it("doesn't bring back a deleted hook by recording its progress", async () => {
  const { chat, ann, id, ci, bots, addBot, runJobs, race } = await start();
  await addBot('ci');
  await chat.bots.createHook(ann, {
    ...ci,
    url: 'http://127.0.0.1/',
    events: [],
    command: 'ship',
    withBots: false,
  });
  await write(chat, ann, id, '/ship');
  await race(botTables.hook, runJobs, async () =>
    chat.bots.deleteHook(ann, { conversationId: id, hookId: '/ship' }),
  );
  expect(await bots()).toMatchObject([{ hooks: [] }]);
});

it("doesn't share a bot again when it reports its first recovery", async () => {
  const { chat, slow, ann, ci, bots, addBot, race } = await start();
  const { caller } = await addBot('ci');
  await chat.bots.update(ann, { ...ci, available: true });
  await race(
    tables.bot,
    async () => slow.webhooks.post(caller, { payload: titled('[RESOLVED] DiskFull') }),
    async () => chat.bots.update(ann, { ...ci, available: false }),
  );
  expect((await bots()).map(({ available = false }) => available)).toEqual([false]);
});

it("keeps an integration's new rules while its fields are changed", async () => {
  const { chat, slow, ann, id: conversationId, ci, race } = await start();
  const target = { conversationId, id: (await chat.integrations.create(ann, ci)).integration.id };
  const jsonFields = { ...noJsonFields, title: 'summary' };
  const rules = { ...noRules, rules: [rule({ action: 'post' })] };
  await race(
    integrationTables.integration,
    async () => slow.integrations.update(ann, { ...target, jsonFields }),
    async () => chat.integrations.update(ann, { ...target, rules }),
  );
  expect(await chat.integrations.list(ann, conversationId)).toMatchObject([{ jsonFields, rules }]);
});
