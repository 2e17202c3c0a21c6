import { expect, it } from 'vitest';
import { InteractionClient } from '../../src/client/rpc/interaction-client.js';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { buttonBot } from '../testkit/client/button-bot.js';
import { startServer } from '../testkit/server/running-server.js';

const escape = '\u001b';

it('completes a command, presses buttons, and pages through and dismisses an ephemeral reply', async () => {
  const ann = await TerminalPerson.join([(await startServer()).address], 'ann');
  const buttons = Array.from({ length: 10 }, (_, i) => ({ id: `v${i + 1}`, label: `V${i + 1}` }));
  const { interactions, conversationId, presses } = await buttonBot(ann.client, buttons);
  const screen = ann.chat();
  await screen.answer(['Ops', '\r'], ['[V1] [V2]', '/de'], ['Tab /deploy', '\tnow']);
  await screen.answer(
    ['/deploy now', escape],
    ['choose', `${escape}[A`],
    ['Enter buttons', '\r'],
    ['a  [V10]', 'a'],
  );
  await screen.shows('Pressed: [V10]');
  expect(await presses()).toEqual(['ann v10']);

  await interactions.postEphemeral({
    conversationId,
    accountId: ann.saved.accountId,
    text: `Sure?\n${'one more step\n'.repeat(40)}The end`,
    buttons: [{ id: 'sure', label: 'Yes', confirm: { title: 'Really?', text: '' } }],
    clientReplyId: 'r',
  });
  await screen.answer(
    ['Only visible to you', '\u000fb'],
    ['scroll for more', `${escape}[6~`.repeat(3)],
    ['The end', '1'],
    ['Really?', 'y'],
  );
  await screen.answer(['Pressed: [Yes]', '\u000fb'], ['dismiss', 'x']);
  expect(await presses()).toEqual(['ann v10', 'ann sure']);
  await expect.poll(async () => InteractionClient.of(ann.client).listEphemeral()).toEqual([]);
});
