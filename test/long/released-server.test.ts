import { createConnectTransport } from '@connectrpc/connect-web';
import { expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { releasedProgram } from '../../bench/testbed/release.js';
import { eventually } from '../../harness/deadline.js';
import { noLimits } from '../../harness/no-limits.js';
import { root } from '../../scripts/tests/needs.js';
import { ChatClient } from '../../src/client/chat-client.js';
import { ChatUser, clientOf, password } from '../testkit/client/chat-user.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const program = releasedProgram(root);

it.each(['gRPC', 'web'])(
  'the client library works at the %s port of a release without exchanges',
  async (port) => {
    const server = await ServerProcess.start(await temporaryFolder(), {
      program,
      costlyPasswords: true,
      config: { limits: noLimits },
    });
    const client =
      port === 'gRPC'
        ? clientOf([server.address])
        : ChatClient.create({
            servers: [server.webAddress],
            addresses: 'web',
            createTransport: (baseUrl) => createConnectTransport({ baseUrl }),
            WebSocket,
          });
    const { saved } = await client.signUp({ username: 'ann', password, deviceName: 'test' });
    const ann = await ChatUser.start(saved, undefined, client);
    await ann.watch();
    const texts = Array.from({ length: 30 }, (_, i) => `message ${i}`);
    for (const text of texts) await ann.say('ann', text);
    await ann.allSent();
    await eventually('all messages have arrived', () => ann.texts().length >= texts.length);
    expect(ann.texts()).toEqual(texts);
    // The failed attempt at an exchange does not show as a lost connection.
    expect(ann.states).toHaveLength(1);
  },
);
