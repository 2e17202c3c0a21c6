import { createHmac } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readConfig } from '../../src/config/config.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

async function callsOf(calls: object, env = {}) {
  const path = join(await temporaryFolder(), 'config.json');
  await writeFile(path, JSON.stringify({ calls }));
  return readConfig(path, env).calls;
}

it('gives each person a credential for the TURN servers that ends after a day, and never the secret', async () => {
  const [stun, turn] = [['stun:[::1]:3478'], ['turn:turn.example?transport=tcp', 'turns:turn.example:5349']];
  const calls = await callsOf({ stun, turn, relay_only: true }, { HOLDFAST_TURN_SECRET: 'shared' });
  const { chat, join: signUp } = await startChat({ calls });
  const ann = await signUp('ann');
  const username = `1700086400:${ann.accountId}`;
  expect(chat.calls.settings(ann)).toEqual({
    enabled: true,
    relayOnly: true,
    iceServers: [
      { urls: stun, username: '', credential: '' },
      { urls: turn, username, credential: createHmac('sha1', 'shared').update(username).digest('base64') },
    ],
  });
});

it('can turn calls off', async () => {
  const { chat, join: signUp } = await startChat({
    calls: await callsOf({ enabled: false, stun: ['stun:a'] }),
  });
  const ann = await signUp('ann');
  expect(chat.calls.settings(ann)).toEqual({ enabled: false, iceServers: [], relayOnly: false });
  const signal = { conversationId: '', toAccountId: '', content: 'x' };
  await expect(chat.calls.signal(ann, signal)).rejects.toMatchObject({ reason: 'VOICE_CALLS_OFF' });
});

it.each([
  [{ stun: ['stun://a.example'] }, 'must be a URL such as stun:HOST:3478'],
  [{ turn: ['a.example:3478'] }, 'must be a URL such as turn:HOST:3478'],
  [{ turn: ['turn:a.example'] }, 'calls.turn_secret is missing'],
  [{ relay_only: true }, 'calls.relay_only requires at least one server in "turn"'],
])('refuses %j', async (calls, sentence) => {
  await expect(callsOf(calls)).rejects.toThrow(sentence);
});
