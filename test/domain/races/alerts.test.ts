// An alert's event or a job's commit is on its way while the same source reports to another node.
import { describe, expect, it } from 'vitest';
import { partitions } from '../../../src/chat/tables/partitions.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { singleAlert } from '../../../src/features/paging/alerts/alert-event.js';
import { alertLifetime } from '../../../src/features/paging/alerts/alert-record.js';
import type { PageLimit } from '../../../src/features/paging/alerts/alert-sender.js';
import { alertTables } from '../../../src/features/paging/alerts/tables.js';
import { stormLimits } from '../../../src/model/bots.js';
import { operator } from '../../testkit/domain/admin.js';
import { minute } from '../../testkit/domain/bots.js';
import { stateOf } from '../../testkit/domain/monitors.js';
import { startRaces } from '../../testkit/domain/races.js';

async function start(ownPages: PageLimit = stormLimits.ownPages) {
  const world = await startRaces();
  const { chat, clock, ann, id } = world;
  const bot = await world.addBot('alerts');
  const sender = { caller: bot.caller, groupId: id, ownPages };
  const report =
    (hasRecovered: boolean) =>
    async (key: string, node: Chat = chat) => {
      const text = `${key} is ${hasRecovered ? 'up' : 'down'}`;
      return node.alerts.report(sender, { event: singleAlert(key, hasRecovered), text, plan: { page: 0 } });
    };
  const pages = async () => {
    const request = { target: { conversationId: id }, afterSeq: 0, beforeSeq: undefined, pageSize: 200 };
    return (await chat.messages.list(ann, { ...request, pageToken: '' })).items.filter(stateOf);
  };
  const states = async () => (await pages()).map(stateOf);
  /** Runs the storms' job until it has nothing to do, and returns the state of each page. */
  const settle = async () => {
    clock.now += minute;
    for (let i = 0; i < 3; i += 1) await chat.stormJob.advance();
    return states();
  };
  return { ...world, bot, fire: report(false), recover: report(true), pages, states, settle };
}

describe('an alert', () => {
  it("resolves its second outage's page after a slow node has finished the first outage", async () => {
    const { slow, fire, recover, states, race } = await start();
    await race(
      alertTables.post,
      async () => fire('disk', slow),
      undefined,
      async () => {
        await recover('disk');
        await fire('disk');
      },
    );
    await recover('disk');
    expect(await states()).toEqual(['resolved', 'resolved']);
  });

  it('resolves its page if it has fired again while its old record was being swept', async () => {
    const { slow, clock, fire, recover, states, race } = await start();
    await fire('disk');
    await recover('disk');
    clock.now += alertLifetime + 1;
    await race(
      alertTables.post,
      async () => slow.alertTimers.advance(),
      async () => fire('disk'),
    );
    await recover('disk');
    expect(await states()).toEqual(['resolved', 'resolved']);
  });

  it('leaves no text behind if its bot is deleted', async () => {
    const { chat, slow, store, bot, fire, race } = await start();
    await race(
      alertTables.post,
      async () => fire('disk', slow),
      async () => chat.administration.delete(operator, { username: 'alerts[bot]', freeName: true }),
    );
    expect(await store.count(partitions.user.of(bot.caller.accountId))).toBe(0);
  });
});

describe('a storm', () => {
  const mergesAll = { most: 0, within: minute };

  it('pages once if two nodes begin it', async () => {
    const { slow, fire, settle, race } = await start(mergesAll);
    await race(
      alertTables.merged,
      async () => fire('disk', slow),
      async () => {
        await fire('memory');
        await settle();
      },
    );
    expect(await settle()).toEqual(['open']);
  });

  it('pages once if two leaders plan its page', async () => {
    const { slow, fire, settle, race } = await start(mergesAll);
    await fire('disk');
    await race(
      alertTables.storm,
      async () => slow.stormJob.advance(),
      async () => {
        await fire('memory');
        await settle();
      },
    );
    expect(await settle()).toEqual(['open']);
  });

  it("doesn't page for an alert that has recovered before a slow node merges it", async () => {
    const { slow, fire, recover, settle, race } = await start(mergesAll);
    await fire('memory');
    await recover('memory');
    await race(
      alertTables.merged,
      async () => fire('disk', slow),
      async () => recover('disk'),
    );
    expect(await settle()).toEqual([]);
  });

  it('pages for an alert that joins it while it is dropped as idle', async () => {
    const { slow, clock, fire, recover, settle, race } = await start(mergesAll);
    await fire('memory');
    await recover('memory');
    clock.now += alertLifetime + 1;
    await race(
      alertTables.storm,
      async () => slow.stormJob.advance(),
      async () => fire('disk'),
    );
    expect(await settle()).toEqual(['open']);
  });

  it('resolves its acknowledged page when its last two alerts recover at once', async () => {
    const { chat, slow, ben, fire, recover, pages, settle, race } = await start(mergesAll);
    await fire('disk');
    await fire('memory');
    await settle();
    for (const page of await pages()) await chat.urgent.acknowledge(ben, page);
    await settle();
    await race(
      alertTables.covered,
      async () => recover('disk', slow),
      async () => recover('memory'),
    );
    expect(await settle()).toEqual(['resolved']);
  });
});
