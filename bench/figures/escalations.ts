// What open urgent messages cost those who write: sends to a server that repeats them, and to one that has none.
import { createECDH, randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client, credentials, type Metadata } from '@grpc/grpc-js';
import { SendMessageRequestSchema } from '../../src/api/holdfast/v1/message_pb.js';
import { SetPushSubscriptionRequestSchema } from '../../src/api/holdfast/v1/push_pb.js';
import { SetEscalationPolicyRequestSchema } from '../../src/api/holdfast/v1/urgent_pb.js';
import { urgentLimits } from '../../src/model/content/urgent.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import type { Figure } from '../figure.js';
import { Row } from '../report/row.js';
import { median } from '../report/statistics.js';
import { call, encode, messageTo, send, text, withToken } from '../testbed/api.js';
import { Filler } from '../testbed/fill.js';
import { startProgram, stopProgram } from '../testbed/node-program.js';
import { closedLoop, openLoop } from '../testbed/rate.js';
import { startServer } from '../testbed/server.js';
import { turn } from '../testbed/turn.js';

const repeatSeconds = urgentLimits.minRepeatSeconds;
/** The messages are sent during `seconds`, so that their repeats are spread evenly. All rounds take as long again. */
const sizes = {
  full: { open: 1_000, seconds: repeatSeconds },
  medium: { open: 1_000, seconds: repeatSeconds },
  small: { open: 50, seconds: 1 },
};
const openInGroup = 25;
const plain = messageTo('reader');

type Group = { readonly conversationId: string; readonly owner: Metadata };
type People = { readonly writer: Metadata; readonly groups: readonly Group[] };
type Side = People & { readonly client: Client };

export const escalations: Figure = {
  id: 'escalations',
  title: 'Sends beside urgent messages',
  about: 'a server with 1,000 open urgent messages that repeat, against one with none',

  async measure(_testbed, { rounds, size }) {
    const { open, seconds } = sizes[size];
    const about = { unit: 'ms', floor: 'with none' };
    const name = `a send with ${open.toLocaleString('en-US')} open escalations`;
    const typical = new Row({ ...about, name, aims: [{ of: 'median', atMost: 1.1 }] });
    const average = new Row({ ...about, name: 'the same, on average', aims: [] });
    const folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'));
    const closers: (() => unknown)[] = [() => rmSync(folder, { recursive: true, force: true })];
    try {
      const service = await startProgram(new URL('../testbed/push-program.js', import.meta.url));
      closers.push(() => stopProgram(service));
      const [, address = ''] = await service.printed(/listens on (\S+)/);
      const taken = async () => ((await service.ask('taken')) as { readonly taken: number }).taken;
      const start = async (data: string): Promise<Side> => {
        const people = await fill(data, open / openInGroup);
        const server = await startServer({ data, search: false, push: { allowed_addresses: ['127.0.0.1'] } });
        const client = new Client(server.address, credentials.createInsecure());
        closers.push(server.stop, () => client.close());
        for (const group of people.groups) await prepare(client, group, address);
        return { ...people, client };
      };
      const [own, floor] = [await start(join(folder, 'own')), await start(join(folder, 'floor'))];
      // These sends only have the code compiled.
      const warmUp = alternate(own, floor, seconds);
      await Promise.all([
        warmUp,
        openLoop(open / seconds, seconds, async (i) => i < open && sendUrgent(own, i)),
      ]);
      const before = await taken();
      for (let round = 0; round < rounds; round += 1) {
        const [times, floorTimes] = await alternate(own, floor, seconds / rounds);
        typical.add(median(times), median(floorTimes));
        average.add(mean(times), mean(floorTimes));
      }
      const repeats = (await taken()) - before;
      if (seconds >= repeatSeconds && repeats < 0.8 * open)
        throw new Error(`only ${repeats} of ${open} urgent messages were repeated`);
      typical.note('pushes meanwhile', repeats);
      return [typical, average];
    } finally {
      for (const close of closers.reverse()) await close();
    }
  },
};

/** Each person owns a group, whose other member is the next person. */
async function fill(folder: string, count: number): Promise<People> {
  const filler = new Filler(await LmdbStore.open({ folder }));
  try {
    await filler.start();
    const names = Array.from({ length: count }, (_, i) => `person${i}`);
    await filler.createAccounts(['writer', 'reader', ...names]);
    const groups: Group[] = [];
    for (const [i, { caller, token }] of (await filler.loginAll(names)).entries())
      groups.push({
        conversationId: await filler.createGroup(caller, [turn(names, i + 1)]),
        owner: withToken(token),
      });
    return { writer: withToken((await filler.login('writer')).token), groups };
  } finally {
    await filler.close();
  }
}

/** Gives the group the shortest interval of repeats, and its owner a device. */
async function prepare(client: Client, { conversationId, owner }: Group, service: string): Promise<void> {
  const policy = encode(SetEscalationPolicyRequestSchema, { conversationId, policy: { repeatSeconds } });
  await call(client, '/holdfast.v1.UrgentService/SetEscalationPolicy', policy, owner);
  const subscription = {
    endpoint: `http://${service}/${conversationId}`,
    p256dh: createECDH('prime256v1').generateKeys(),
    auth: randomBytes(16),
    withText: true,
  };
  const request = encode(SetPushSubscriptionRequestSchema, { subscription });
  await call(client, '/holdfast.v1.PushService/SetPushSubscription', request, owner);
}

async function sendUrgent({ client, groups }: Side, index: number): Promise<void> {
  const { conversationId, owner } = turn(groups, index);
  const message = encode(SendMessageRequestSchema, {
    target: { case: 'conversationId', value: conversationId },
    text,
    content: { type: { case: 'urgent', value: {} } },
  });
  await send(client, message, owner).answer;
}

/** Sends to both servers in turn. Returns the milliseconds of the sends to each. */
async function alternate(own: Side, floor: Side, seconds: number): Promise<[number[], number[]]> {
  const times: [number[], number[]] = [[], []];
  await closedLoop(1, seconds, async () => {
    for (const [i, { client, writer }] of [own, floor].entries()) {
      const begin = performance.now();
      await send(client, plain, writer).answer;
      turn(times, i).push(performance.now() - begin);
    }
    return 1;
  });
  return times;
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
