import { Code } from '@connectrpc/connect';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { ModelServer } from '../../../test/testkit/client/model-server.js';
import {
  hang,
  lost,
  refusal,
  transports,
  type ScriptedServer,
} from '../../../test/testkit/client/scripted-servers.js';
import { howOften } from '../../../test/testkit/runner/how-often.js';
import { FakeClock } from '../../../test/testkit/time/fake-clock.js';
import { ChatClient } from '../chat-client.js';
import { Outbox } from '../outbox.js';
import { ClientSender } from './client-sender.js';
import { MemoryOutboxStorage, type OutboxRecord, type OutboxStorage } from './outbox-storage.js';

// What can happen to a request. A late one arrives after its sender has given it up.
const fates = ['done', 'done', 'cut before', 'cut after', 'hangs', 'done, hangs', 'late', 'refused'] as const;

const people = ['ben', 'cat'] as const;

const action = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({ do: fc.constant('add' as const), to: fc.nat(1), knows: fc.boolean() }),
  },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('say' as const), to: fc.nat(1) }) },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('crash' as const), after: fc.nat(40) }) },
  {
    weight: 1,
    arbitrary: fc.record({ do: fc.constant('crash while adding' as const), to: fc.nat(1), after: fc.nat(6) }),
  },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('pass' as const), time: fc.nat(20_000) }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('join' as const) }) },
);

async function turns(count: number): Promise<void> {
  for (let i = 0; i < count; i += 1) await new Promise((resolve) => setImmediate(resolve));
}

/** A process that uses the storage. After its death, nothing that it has begun continues. */
class Process implements OutboxStorage {
  private dead = false;

  private constructor(private readonly disk: MemoryOutboxStorage) {}

  static async start(world: World) {
    const self = new Process(world.disk);
    const { names, createTransport } = transports(world.servers(() => self.dead));
    const { clock, random } = world;
    const options = { servers: names, createTransport, addresses: 'grpc' as const, clock, random };
    const client = ChatClient.create(options);
    const sender = new ClientSender(client.as('token'), 5_000);
    const outbox = await Outbox.open({ storage: self, sender, clock, random });
    outbox.start();
    return { outbox, die: () => (self.dead = true) };
  }

  load() {
    return this.alive(() => this.disk.load());
  }

  get(key: string) {
    return this.alive(() => this.disk.get(key));
  }

  put(record: OutboxRecord) {
    return this.alive(() => this.disk.put(record));
  }

  remove(key: string) {
    return this.alive(() => this.disk.remove(key));
  }

  /** The process can die before the disk is used, or before it gets the answer. */
  private async alive<T>(act: () => Promise<T>): Promise<T> {
    await this.step();
    const result = await act();
    await this.step();
    return result;
  }

  private async step(): Promise<void> {
    await turns(1);
    if (this.dead) await hang();
  }
}

/** Three servers with the same messages, the faults, and the data that survives the death of a process. */
class World {
  readonly clock = new FakeClock();
  readonly model = new ModelServer();
  readonly disk = new MemoryOutboxStorage();
  readonly random;
  faults = true;
  private ids = 0;

  constructor(private readonly draw: () => number) {
    this.random = { fraction: draw, id: () => `id-${(this.ids += 1)}` };
  }

  servers(isDead: () => boolean): ScriptedServer[] {
    const { model } = this;
    const server: ScriptedServer = {
      messages: {
        sendMessage: (request) => this.befall(isDead, () => model.sendMessage(request)),
        listMessages: (request) => this.befall(isDead, () => model.listMessages(request)),
      },
    };
    return [server, server, server];
  }

  private async befall<T>(isDead: () => boolean, act: () => T): Promise<T> {
    if (isDead()) return hang();
    const fate = this.faults ? fates[Math.floor(this.draw() * fates.length)] : 'done';
    if (fate === 'cut before') return lost();
    if (fate === 'refused') throw refusal(Code.Unavailable, 'STORE_UNAVAILABLE');
    if (fate === 'hangs') return hang();
    if (fate === 'late') await this.clock.wait(this.draw() * 30_000);
    const result = act();
    if (fate === 'cut after') return lost();
    return fate === 'done, hangs' ? hang() : result;
  }
}

/** Random numbers from 0 to 1, determined by a seed. */
function draws(seed: number): () => number {
  let state = seed;
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state / 2 ** 32;
  };
}

it('stores each message once, in the order of adding, through failures, crashes and a second process', async () => {
  const runs = howOften(25, 100);
  let crashes = 0;
  let repeats = 0;
  await fc.assert(
    fc.asyncProperty(fc.nat(), fc.array(action, { minLength: 5, maxLength: 30 }), async (seed, actions) => {
      const world = new World(draws(seed));
      const { clock, model } = world;
      const processes = [await Process.start(world)];
      const added: { to: string; text: string; promised: boolean }[] = [];
      const add = async (to: string, knows: boolean) => {
        const one = { to, text: `text ${added.length}`, promised: false };
        added.push(one);
        const at = Math.floor(world.random.fraction() * processes.length);
        const knownSeq = knows ? (model.logs.get(to)?.length ?? 0) : undefined;
        await processes[at]?.outbox.add({ target: { username: to }, text: one.text, knownSeq });
        one.promised = true;
      };
      const crash = async () => {
        for (const { die } of processes.splice(0)) die();
        processes.push(await clock.run(Process.start(world)));
        crashes += 1;
      };
      for (const step of actions) {
        const to = people['to' in step ? step.to : 0] ?? 'ben';
        if (step.do === 'add') await clock.run(add(to, step.knows));
        else if (step.do === 'say') model.say(to);
        else if (step.do === 'pass') await clock.pass(step.time);
        else if (step.do === 'join') {
          if (processes.length < 3) processes.push(await clock.run(Process.start(world)));
        } else {
          if (step.do === 'crash while adding') void add(to, false);
          await turns(step.after);
          await crash();
        }
      }
      world.faults = false;
      for (const { outbox } of processes) await outbox.refresh();
      await clock.until('everything is sent', () =>
        processes.every(({ outbox }) => outbox.entries.length === 0),
      );
      expect(await world.disk.load()).toEqual([]);
      // Delayed requests arrive now.
      await clock.pass(60_000);
      for (const person of people) {
        const toThem = added.filter(({ to }) => to === person);
        const stored = model.sentTo(person);
        repeats += stored.length;
        // The messages are in order, each at most once. Messages whose addition was not confirmed may be
        // missing.
        expect(stored).toEqual(toThem.filter(({ text }) => stored.includes(text)).map(({ text }) => text));
        const promised = toThem.filter((one) => one.promised).map(({ text }) => text);
        expect(stored).toEqual(expect.arrayContaining(promised));
      }
      repeats -= model.arrived;
    }),
    { numRuns: runs },
  );
  // The faults really happened: processes died, and requests were repeated.
  expect(crashes).toBeGreaterThan(runs / 2);
  expect(-repeats).toBeGreaterThan(runs * 1.5);
});
