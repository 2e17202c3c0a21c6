import { BotClient } from '../../../src/client/rpc/bot-client.js';
import { clientOf, signUp } from './chat-user.js';

/** A person, a group and a bot that may write there, all with this name. */
export async function libraryGroup(servers: readonly string[], name: string) {
  const owner = clientOf(servers, 60_000).as((await signUp(servers, name)).token);
  const { id: conversationId } = await owner.groups.create({ title: name, handle: name });
  const bots = BotClient.of(owner, conversationId);
  await bots.create(name);
  const { token } = await bots.createToken(name, 'write');
  const target = { conversationId };
  const say = async (text: string) => owner.sendMessage({ target, text, clientMessageId: owner.random.id() });
  const texts = async () =>
    (await owner.listMessages({ target, afterSeq: 2, pageSize: 200 })).items.map(({ text }) => text);
  return { owner, bots, token, target, say, texts };
}
