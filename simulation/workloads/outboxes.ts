import { ChatSession } from '../../src/client/chat-session.js';
import { MemoryOutboxStorage } from '../../src/client/outbox/outbox-storage.js';
import type { Person } from '../stage/person.js';
import type { Scenario } from '../stage/stage.js';
import { repeat } from './swarm.js';

type Device = {
  readonly username: string;
  readonly session: ChatSession;
  readonly sent: string[];
  readonly heard: string[];
  hasGap: boolean;
};

/** G3, G4, G5. People write through the client's outbox, and follow its event stream. */
export const outboxes: Scenario = {
  name: 'outboxes',
  weight: 2,
  async play(stage) {
    await stage.start();
    const [ann, ...others] = await Promise.all([
      stage.person('ann'),
      stage.person('ben'),
      stage.person('cat'),
    ]);
    const conversationId = await stage.channel(ann, ...others);
    const devices = await Promise.all(
      [ann, ...others].map(async (person, node) => open(person.through(node))),
    );
    await stage.wait(1_000);
    const pause = stage.random.pick([20, 300, 2_000]);
    const write = async ({ username, session, sent }: Device): Promise<void> =>
      repeat(stage, 15, pause, async () => {
        const text = `${username} ${sent.length}`;
        sent.push(text);
        await session.outbox.add({ target: { conversationId }, text, knownSeq: 0 });
      });
    await stage.withFaults(async () => Promise.all(devices.map(write)), 3 * pause);
    const stored = async (start = ''): Promise<string[]> =>
      (await ann.messages(conversationId)).map(({ text }) => text).filter((text) => text.startsWith(start));
    for (const { username, sent } of devices)
      await stage.eventually(
        "an outbox's messages are stored once, in order (G3, G4)",
        async () => stored(username),
        sent,
      );
    const all = await stored();
    for (const device of devices)
      await stage.eventually(
        'a stream has each message once, in order (G5)',
        () => (device.hasGap ? all : device.heard),
        all,
      );
  },
};

async function open({ client, username, accountId, token }: Person): Promise<Device> {
  const session = await ChatSession.open({
    client,
    storage: new MemoryOutboxStorage(),
    saved: { username, accountId, token, servers: [] },
  });
  const device: Device = { username, session, sent: [], heard: [], hasGap: false };
  const follow = async (): Promise<void> => {
    for await (const event of session.client
      .subscribe({ kinds: ['group'] })
      .events(new AbortController().signal)) {
      if (event.type === 'message') device.heard.push(event.message.text);
      // The client is told to reload.
      if (event.type === 'resync') device.hasGap = true;
    }
  };
  session.outbox.start();
  void follow();
  return device;
}
