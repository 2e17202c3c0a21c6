import { expect, it } from 'vitest';
import { InteractionClient } from '../../src/client/rpc/interaction-client.js';
import { objects, startPeople } from '../testkit/cli/cli-people.js';

it('shows and presses buttons, and dismisses ephemeral replies', async () => {
  const { ana } = (await startPeople('ana')).people;
  const json = async (...words: string[]) => objects((await ana.run(['--json', ...words])).out);
  const [group] = await json('channel', 'create', 'Ops', '--handle', 'ops');
  const [made] = await json('bot', 'create', '#ops', 'deploy', '--scope', 'write');
  const bot = ana.client.as(String(made?.token));
  const interactions = InteractionClient.of(bot);
  const conversationId = String(group?.id);
  const buttons = [{ id: 'yes', label: 'Approve' }];
  const { seq } = await bot.sendMessage({
    target: { conversationId },
    text: 'Ship?',
    content: { type: 'buttons', buttons },
    clientMessageId: 'm',
  });
  expect((await ana.run(['read', '#ops'])).out).toContain('[Approve]');
  expect((await ana.run(['press', '#ops', String(seq), '2'])).status).toBe(1);
  expect(await json('press', '#ops', String(seq), 'approve')).toMatchObject(buttons);
  expect(await interactions.listPresses()).toMatchObject([{ seq, username: 'ana' }]);

  await interactions.postEphemeral({
    conversationId,
    accountId: ana.saved.accountId,
    text: 'Sure?',
    buttons,
    clientReplyId: 'r',
  });
  expect(await json('ephemeral', '--dismiss')).toMatchObject([{ text: 'Sure?', buttons }]);
  expect(await json('ephemeral')).toEqual([]);
});
