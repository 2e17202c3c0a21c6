import { Code, ConnectError } from '@connectrpc/connect';
import { expect } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { BotScope } from '../../../src/api/holdfast/v1/bot_pb.js';
import { UrgentState } from '../../../src/api/holdfast/v1/content_pb.js';
import { connect, login, refusalOf } from './api-client.js';
import { joinSurely } from './patient-client.js';
import { repeated } from './repeated.js';

type Server = { readonly address: string; readonly webAddress: string; readonly log: string };

const filler = 'x '.repeat(4_000);

/** A member of a cluster answers nothing while it is defragmented. */
function isPause(error: unknown): boolean {
  return error instanceof ConnectError && error.code === Code.Unavailable;
}

/** Fills a small store with chat and then with a flood of alerts, and checks what has to work in each state. Returns a tool that hasn't flooded. */
export async function pageWhileFull(server: Server): Promise<(title: string) => Promise<bigint>> {
  const client = connect(server.address);
  const ann = await joinSurely(client, 'ann');
  await joinSurely(client, 'ben');
  const group = { title: 'Ops', usernames: ['ben'], clientGroupId: '1' };
  const conversationId = (await client.conversations.createGroup(group, ann)).conversation?.id ?? '';
  const target = { case: 'conversationId' as const, value: conversationId };
  const tokens: string[] = [];
  const addTool = async (name: string) => {
    await client.bots.createBot({ conversationId, name }, ann);
    const settings = { conversationId, name, scope: BotScope.POST, urgentAlerts: true };
    const { token } = await client.bots.createBotToken(settings, ann);
    tokens.push(token);
    /** Returns the number of the message; 0: there is no room for it. */
    return async (title: string, text = ''): Promise<bigint> => {
      let seq = 0n;
      await eventually('the alert is accepted or refused', async () => {
        const body = JSON.stringify({ attachments: [{ title, text, color: 'danger' }] });
        const response = await fetch(`${server.webAddress}/hooks/${token}`, { method: 'POST', body });
        const isFull = (await response.text()).includes('out of storage');
        if (isFull) expect([response.status, response.headers.has('retry-after')]).toEqual([503, true]);
        seq = BigInt(response.headers.get('holdfast-seq') ?? 0);
        return isFull || response.ok;
      });
      return seq;
    };
  };
  const [calm, noisy] = [await addTool('calm'), await addTool('noisy')];
  const surely = async <T>(call: () => Promise<T>) => repeated('it is answered', call, isPause, 60_000);
  const stateOf = async (seq: bigint) => {
    const { messages } = await surely(async () =>
      client.messages.getMessages({ conversationId, seqs: [seq] }, ann),
    );
    const type = messages[0]?.content?.type;
    return type?.case === 'urgent' ? type.value.state : undefined;
  };

  let sent = 0;
  const chat = async () =>
    refusalOf(
      client.messages.sendMessage({ target, text: filler + filler, clientMessageId: `m${(sent += 1)}` }, ann),
    );
  while ((await chat()) !== 'ResourceExhausted STORE_FULL') expect(sent).toBeLessThan(5_000);
  const [first, second] = [await calm('[FIRING:1] db1'), await calm('[FIRING:1] db2')];
  expect(await stateOf(first)).toBe(UrgentState.OPEN);

  let flooded = 0;
  await Promise.all(
    Array.from({ length: 8 }, async () => {
      while ((await noisy(`[FIRING:1] flood${(flooded += 1)}`, filler)) > 0n)
        expect(flooded).toBeLessThan(2_500);
    }),
  );
  const slack = await fetch(`${server.webAddress}/slack/api/chat.postMessage`, {
    method: 'POST',
    headers: { authorization: `Bearer ${tokens[1]}`, 'content-type': 'application/json' },
    body: JSON.stringify({ channel: conversationId, text: 'down' }),
  });
  // A defragmentation may have made room.
  if (slack.status !== 503) expect(await slack.json()).toMatchObject({ ok: true });
  await eventually('operators are told', () => server.log.includes('"condition":"PAGES_REFUSED"'));

  const ben = await surely(async () => login(client, 'ben'));
  await surely(async () => client.urgent.acknowledgeMessage({ conversationId, seq: first }, ben));
  await calm('[RESOLVED] db2');
  expect([await stateOf(first), await stateOf(second)]).toEqual([
    UrgentState.ACKNOWLEDGED,
    UrgentState.RESOLVED,
  ]);
  const seqs = Array.from({ length: 50 }, (_, i) => BigInt(i + 10));
  await surely(async () => client.messages.deleteMessages({ conversationId, seqs, forEveryone: true }, ann));
  return calm;
}
