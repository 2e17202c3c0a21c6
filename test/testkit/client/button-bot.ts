import type { ChatClient } from '../../../src/client/chat-client.js';
import { BotClient } from '../../../src/client/rpc/bot-client.js';
import { InteractionClient, type Button } from '../../../src/client/rpc/interaction-client.js';

/** A bot with the command /deploy, which has asked "Ship?" in the new group Ops. */
export async function buttonBot(
  owner: ChatClient,
  buttons: readonly Button[],
  usernames: readonly string[] = [],
) {
  const name = ['deploy', ...usernames].join('_');
  const { id: conversationId } = await owner.groups.create({ title: 'Ops', usernames });
  const bots = BotClient.of(owner, conversationId);
  await bots.create(name);
  const bot = owner.as((await bots.createToken(name, 'write')).token);
  const interactions = InteractionClient.of(bot);
  await interactions.setCommands([{ name: 'deploy', description: 'Ships a version' }]);
  const { seq } = await bot.sendMessage({
    target: { conversationId },
    text: 'Ship?',
    content: { type: 'buttons', buttons },
    clientMessageId: 'question',
  });
  const presses = async () =>
    (await interactions.listPresses()).map(({ username, button }) => `${username} ${button.id}`);
  return { bot, interactions, conversationId, seq, presses };
}
