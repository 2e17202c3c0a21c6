// A message to a large group with many closed pages: how soon all of them are told, and what it costs those who write
// meanwhile.
import { createECDH, randomBytes } from 'node:crypto';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { Client, credentials } from '@grpc/grpc-js';
import type { Caller } from '../../src/chat/context/types.js';
import { pushTables } from '../../src/features/messaging/notifications/push/push-tables.js';
import type { Store } from '../../src/storage/kv/store.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import type { Figure } from '../figure.js';
import { Row } from '../report/row.js';
import { median } from '../report/statistics.js';
import { messageIn, messageTo, send, withToken } from '../testbed/api.js';
import { Filler, type Login } from '../testbed/fill.js';
import { startProgram, stopProgram } from '../testbed/node-program.js';
import { startServer } from '../testbed/server.js';
import { turn } from '../testbed/turn.js';

/** Members of the group, and how many of them have closed pages. */
const sizes = {
  full: { members: 10_000, closed: 3_000 },
  medium: { members: 2_000, closed: 600 },
  small: { members: 200, closed: 60 },
};
/** Milliseconds between two looks at what the push service has taken. */
const interval = 50;
/** Seconds without a further message after which one counts as lost. */
const patience = 60;

export const push: Figure = {
  id: 'push',
  title: 'Notifications on devices',
  about: 'a message to a group of 10,000 with 3,000 closed pages, and sends at the same time',

  async measure({ sizes: { calls } }, { rounds, size }) {
    const { members, closed } = sizes[size];
    const told = new Row({
      name: `until the last of ${closed.toLocaleString('en-US')} closed pages is told`,
      unit: 'ms',
      aims: [{ of: 'worst', atMost: 10_000 }],
    });
    const sends = new Row({
      name: 'a send meanwhile',
      unit: 'ms',
      floor: 'on a server that tells nobody',
      aims: [{ of: 'median', atMost: 1.1 }],
    });
    const folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'));
    const service = await startProgram(new URL('../testbed/push-program.js', import.meta.url));
    const taken = async () =>
      (await service.ask('taken')) as { readonly taken: number; readonly last: number };
    try {
      const [, address = ''] = await service.printed(/listens on (\S+)/);
      const { logins, groupId } = await fill(join(folder, 'data'), members, closed, `http://${address}/`);
      // Without the sockets by which a server locks its folder.
      const isData = (path: string) => basename(path) !== 'lock';
      cpSync(join(folder, 'data'), join(folder, 'floor'), { recursive: true, filter: isData });
      const own = await startServer({
        data: join(folder, 'data'),
        push: { allowed_addresses: ['127.0.0.1'] },
      });
      const floor = await startServer({ data: join(folder, 'floor'), push: { enabled: false } });
      const caller = withToken(turn(logins, 0).token);
      const [call, chat] = [
        messageIn(groupId, '@all the pumps have stopped'),
        messageTo(`person${members - 1}`),
      ];
      /** Milliseconds of each send while devices are told, or of some. */
      const times = async (client: Client, goesOn: (count: number) => boolean) => {
        const all: number[] = [];
        while (goesOn(all.length)) {
          const begin = performance.now();
          await send(client, chat, caller).answer;
          all.push(performance.now() - begin);
        }
        return median(all);
      };
      const [client, other] = [own, floor].map(
        (one) => new Client(one.address, credentials.createInsecure()),
      );
      if (!client || !other) throw new Error('there are no clients');
      try {
        for (const one of [client, other]) await times(one, (count) => count < calls);
        // The first one finds out who is in the group, and runs code that is new.
        for (let round = -1; round < rounds; round += 1) {
          const before = (await taken()).taken;
          const begin = Date.now();
          await send(client, call, caller).answer;
          await send(other, call, caller).answer;
          let last = begin;
          let done = false;
          const arrival = (async () => {
            for (let lost = 0; !done; lost += interval / 1_000) {
              const now = await taken();
              if (now.last > last) lost = 0;
              last = Math.max(last, now.last);
              done = now.taken - before >= closed;
              if (lost > patience) throw new Error(`${now.taken - before} of ${closed} devices were told`);
              await new Promise((resolve) => setTimeout(resolve, interval));
            }
          })();
          // It is awaited below. Until then, a failure would end the whole run.
          arrival.catch(() => (done = true));
          const meanwhile = await times(client, () => !done);
          await arrival;
          const alone = await times(other, (count) => count < calls);
          if (round < 0) continue;
          told.add(last - begin);
          sends.add(meanwhile, alone);
        }
        return [told, sends];
      } finally {
        for (const one of [client, other]) one.close();
        await Promise.all([own.stop(), floor.stop()]);
      }
    } finally {
      await stopProgram(service);
      rmSync(folder, { recursive: true, force: true });
    }
  },
};

/** Creates the group, and subscriptions of its members. */
async function fill(
  folder: string,
  members: number,
  closed: number,
  service: string,
): Promise<{ readonly logins: readonly Login[]; readonly groupId: string }> {
  process.stderr.write(`a group of ${members} …\n`);
  const store = await LmdbStore.open({ folder });
  const filler = new Filler(store);
  try {
    await filler.start();
    const names = Array.from({ length: members }, (_, i) => `person${i}`);
    await filler.createAccounts(names);
    const logins = await filler.loginAll(names.slice(0, closed + 1));
    const groupId = await filler.createGroup(turn(logins, 0).caller, names.slice(1));
    await subscribe(
      store,
      logins.slice(1).map(({ caller }) => caller),
      service,
    );
    return { logins, groupId };
  } finally {
    await filler.close();
  }
}

async function subscribe(store: Store, callers: readonly Caller[], service: string): Promise<void> {
  const key = createECDH('prime256v1').generateKeys();
  for (let at = 0; at < callers.length; at += 200) {
    const writes = callers.slice(at, at + 200).map(({ accountId, sessionId }) => {
      const device = { endpoint: service + sessionId, key, secret: randomBytes(16), withText: true };
      const value = pushTables.subscription.encode({ ...device, createTime: Date.now() });
      return { type: 'put' as const, key: pushTables.subscription.key(accountId, sessionId), value };
    });
    await store.commit({ checks: [], writes });
  }
}
