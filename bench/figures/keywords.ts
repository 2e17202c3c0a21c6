// Sends to a large group whose members each have an event stream and a device for pushes. Each message notifies one
// member: by a keyword, or in the floor by a mention. Calls the domain directly, because a transport would hide differences.
import { EventEmitter, once, setMaxListeners } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { PushServices } from '../../src/features/messaging/notifications/push/push-service.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import type { Figure } from '../figure.js';
import { Row } from '../report/row.js';
import { median } from '../report/statistics.js';
import { Filler, inTurns, text } from '../testbed/fill.js';
import { turn } from '../testbed/turn.js';

const sizes = {
  full: { members: 1_000, sends: 20 },
  medium: { members: 1_000, sends: 10 },
  small: { members: 50, sends: 2 },
};
const keywordsEach = 20;
/** Milliseconds after which an event or a push counts as lost. */
const patience = 30_000;

/** Milliseconds. */
type Cost = { readonly acknowledged: number; readonly delivered: number; readonly processor: number };
type Group = { readonly send: () => Promise<Cost>; readonly close: () => Promise<void> };

const names = [
  ['acknowledged', 'a send, until it is acknowledged'],
  ['delivered', 'a send, until all streams have it'],
  ['processor', 'processor time of a send, with streams and pushes'],
] as const;

export const keywords: Figure = {
  id: 'keywords',
  title: 'Keyword alerts',
  about: 'a send to 1,000 members with 20 keywords each, against one without keywords',

  async measure(_testbed, { rounds, size }) {
    const { members, sends } = sizes[size];
    const folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'));
    const rows = names.map(
      ([, name]) =>
        new Row({ name, unit: 'ms', floor: 'without keywords', aims: [{ of: 'median', atMost: 1.2 }] }),
    );
    const groups: Group[] = [];
    // The domain's timers do not keep a process alive.
    const alive = setInterval(() => undefined, patience);
    try {
      groups.push(await openGroup(join(folder, 'own'), members, true));
      groups.push(await openGroup(join(folder, 'floor'), members, false));
      // The first round only has the code compiled.
      for (let round = 0; round <= rounds; round += 1) {
        const [own, floor]: [Cost[], Cost[]] = [[], []];
        for (let i = 0; i < sends; i += 1) {
          own.push(await turn(groups, 0).send());
          floor.push(await turn(groups, 1).send());
        }
        if (round === 0) continue;
        for (const [i, [part]] of names.entries())
          turn(rows, i).add(median(own.map((cost) => cost[part])), median(floor.map((cost) => cost[part])));
      }
      return rows;
    } finally {
      for (const group of groups) await group.close();
      clearInterval(alive);
      rmSync(folder, { recursive: true, force: true });
    }
  },
};

async function openGroup(folder: string, members: number, hasKeywords: boolean): Promise<Group> {
  const events = new EventEmitter();
  const filler = new Filler(await LmdbStore.open({ folder }), { push: pushesTo(events) });
  const { chat } = filler;
  await filler.start();
  const usernames = Array.from({ length: members }, (_, i) => `person${i}`);
  await filler.createAccounts(['sender', ...usernames]);
  const [{ caller: sender }, logins] = [await filler.login('sender'), await filler.loginAll(usernames)];
  const conversationId = await filler.createGroup(sender, usernames);
  const stop = new AbortController();
  setMaxListeners(0, stop.signal);
  const streams: Promise<void>[] = [];
  let received = 0;
  await inTurns(
    members,
    async (i) => {
      const { caller } = turn(logins, i);
      const add = Array.from({ length: keywordsEach }, (_, k) => `topic${k}of${i}`);
      if (hasKeywords) await chat.keywords.update(caller, { add });
      await chat.push.subscribe(caller, {
        endpoint: endpointOf(i),
        key: new Uint8Array(65),
        secret: new Uint8Array(16),
        withText: true,
      });
      const request = {
        cursors: new Map<string, number>(),
        resumeToken: '',
        kinds: ['group'] as const,
        personal: true,
      };
      const follow = async (): Promise<void> => {
        for await (const { body } of chat.delivery.subscribe(caller, request, { signal: stop.signal })) {
          if (body.type === 'heartbeat') events.emit(caller.sessionId);
          if (body.type === 'message' && (received += 1) % members === 0) events.emit('delivered');
        }
      };
      streams.push(follow());
      await once(events, caller.sessionId);
    },
    8,
  );
  let sent = 0;
  return {
    async send() {
      sent += 1;
      const to = sent % members;
      const said = `${text} ${hasKeywords ? `topic7of${to}` : `@person${to}`}`;
      const signal = AbortSignal.timeout(patience);
      const [begin, before] = [performance.now(), process.cpuUsage()];
      const elapsed = (): number => performance.now() - begin;
      const message = {
        target: { conversationId },
        text: said,
        clientMessageId: `m${sent}`,
        knownSeq: undefined,
      };
      const [acknowledged, delivered] = await Promise.all([
        chat.messages.send(sender, message).then(elapsed),
        once(events, 'delivered', { signal }).then(elapsed),
        once(events, endpointOf(to), { signal }),
      ]);
      const { user, system } = process.cpuUsage(before);
      return { acknowledged, delivered, processor: (user + system) / 1_000 };
    },
    async close() {
      stop.abort();
      await Promise.all(streams);
      await filler.close();
    },
  };
}

function endpointOf(member: number): string {
  return `https://push.invalid/${member}`;
}

/** Emits the endpoint of each push, and sends nothing. */
function pushesTo(events: EventEmitter): PushServices {
  return {
    accepts: () => true,
    newKeyPair: () => ({ publicKey: new Uint8Array(65), privateKey: new Uint8Array(32) }),
    isValid: () => true,
    mayWithdraw: () => true,
    pause: () => 0,
    send({ endpoint }) {
      events.emit(endpoint);
      return Promise.resolve('accepted');
    },
    close: () => undefined,
  };
}
