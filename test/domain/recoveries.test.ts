import { expect, it } from 'vitest';
import { tables } from '../../src/chat/tables/tables.js';
import { FakeProviders } from '../testkit/domain/fake-providers.js';
import { startPaging } from '../testkit/domain/paging-world.js';
import { hour } from '../testkit/domain/urgent-group.js';

async function world(options: Parameters<typeof startPaging>[0] = {}) {
  const all = await startPaging(options);
  for (const name of ['ann', 'ben', 'cat', 'dan'] as const) await all.addPhone(name);
  const { bot } = await all.addBot();
  const alert = async (text: string) => all.send(text, {}, bot);
  const pushes = () => all.outside.pushes.filter(({ recovered }) => recovered);
  const heard = () =>
    pushes()
      .map(({ to, notice }) => `${to} ${notice?.count}`)
      .sort()
      .join();
  const untold = async () => all.store.count(tables.recovery.range(all.id));
  return { ...all, bot, alert, pushes, heard, untold };
}

it.each([8, 9])('tells the people who were paged or took the alert, quietly (schema %i)', async (schema) => {
  const providers = new FakeProviders();
  const { chat, bot, cat, dan, alert, settle, pushes, heard, untold } = await world({
    schema,
    paging: providers,
  });
  const method = await chat.contactMethods.add(cat, {
    kind: 'sms',
    address: '+15550100123',
    delaySeconds: 0,
  });
  await chat.contactMethods.verify(cat, method, providers.lastCode);
  const sent = await alert('@cat fire');
  await settle();
  await chat.urgent.acknowledge(dan, sent);
  await chat.urgent.resolve(bot, sent);
  await expect.poll(heard).toBe('cat 1,dan 1');
  await expect.poll(untold).toBe(0);
  expect(pushes()[0]).toMatchObject({ sender: 'An alert has recovered', text: 'Ops · @cat fire' });
  expect(pushes().some(({ rings }) => rings)).toBe(false);
  expect([providers.pages.length, await chat.notices.list(cat)]).toEqual([1, []]);
});

it('leaves out people who are in quiet hours or have left', async () => {
  const { chat, clock, id, bot, ann, cat, alert, heard, untold } = await world();
  await chat.quiet.update(cat, { until: clock.now + hour, urgent: true });
  const sent = await alert('@ben @cat @dan fire');
  await chat.groups.removeMember(ann, { conversationId: id, username: 'dan', ban: false });
  await chat.urgent.resolve(bot, sent);
  await expect.poll(untold).toBe(0);
  expect(heard()).toBe('ben 1');
});

it('says nothing if a person resolves the alert, or a newer message replaces it', async () => {
  const { chat, ben, bot, cat, alert, send, heard, untold } = await world();
  await chat.urgent.resolve(cat, await alert('@cat fire'));
  await chat.urgent.resolve(ben, await send('@cat help'));
  await chat.urgent.supersede(bot, await alert('@cat flood'));
  await chat.urgent.resolve(bot, await alert('@dan smoke'));
  await expect.poll(untold).toBe(0);
  expect(heard()).toBe('dan 1');
});

it('sends one push a minute about a channel', async () => {
  const { chat, clock, bot, alert, heard, untold } = await world();
  await chat.urgent.resolve(bot, await alert('@cat first'));
  await expect.poll(untold).toBe(0);
  for (const text of ['a', 'b', 'c']) await chat.urgent.resolve(bot, await alert(`@cat ${text}`));
  expect([heard(), await untold()]).toEqual(['cat 1', 3]);
  clock.now += 60_000;
  await expect.poll(heard).toBe('cat 1,cat 3');
});

it('is sent by the next leader', async () => {
  const { chat, bot, alert, heard, startNode } = await world({ leads: () => false });
  await chat.urgent.resolve(bot, await alert('@cat fire'));
  await startNode(() => true);
  await expect.poll(heard).toBe('cat 1');
});
