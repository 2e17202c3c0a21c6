import { byId, defined, message, type Fixture } from './fixture.js';
import { routeClient } from './route-client.js';
import { reads, writes, type Row } from './row.js';

const botOf = (f: Fixture) => routeClient(() => f.node, f.botToken.token);
const toAnn = (f: Fixture) => ({ accountId: defined(f.logins.ann.account).id, text: 'for you' });
const post = (f: Fixture) => ({ ...f.group, ...toAnn(f), clientReplyId: 'r' });
const posted = async (f: Fixture) => ({ id: defined((await botOf(f).postEphemeral(post(f))).reply).id });

function asBot<T>(f: Fixture, request: T): T {
  f.token = f.botToken.token;
  return request;
}

async function press(f: Fixture) {
  const content = { type: { case: 'buttons' as const, value: { buttons: [{ id: 'yes', label: 'Yes' }] } } };
  const sent = await botOf(f).sendMessage(message(byId(f.group.conversationId), { content }));
  return { ...f.group, seq: defined(sent.message).seq, buttonId: 'yes', clientPressId: 'p' };
}

export const interactionRows: readonly Row[] = [
  // An account's first press or reply in an hour also writes a timer.
  writes('pressButton', [3, 3], press),
  reads('listPresses', async (f) => {
    await f.ann.pressButton(await press(f));
    return asBot(f, {});
  }),
  writes('confirmPresses', [2, 2], async (f) => {
    await f.ann.pressButton(await press(f));
    return asBot(f, { ids: (await botOf(f).listPresses()).presses.map(({ id }) => id) });
  }),
  writes('postEphemeral', [3, 3], (f) => asBot(f, post(f))),
  writes('replaceEphemeral', [2, 2], async (f) => asBot(f, { ...(await posted(f)), ...toAnn(f) })),
  reads('listEphemeral'),
  writes('dismissEphemeral', [2, 2], posted),
  writes('setCommands', [2, 2], (f) => asBot(f, { commands: [{ name: 'deploy' }] })),
  reads('listCommands', (f) => f.group),
];
