import { Code } from '@connectrpc/connect';
import { expect, it, onTestFinished } from 'vitest';
import { FakeClock, quiet } from '../../../test/testkit/time/fake-clock.js';
import { ClientError } from '../client-error.js';
import type { ChatEvent, Draft } from '../types.js';
import { SharedDrafts } from './shared-drafts.js';

/** The drafts of one account on the servers. */
class Account {
  readonly drafts = new Map<string, Draft>();
  readonly devices: Device[] = [];
  version = 0;
  saves = 0;

  save({
    conversationId,
    text,
    knownVersion,
  }: {
    conversationId: string;
    text: string;
    knownVersion: number;
  }) {
    this.saves += 1;
    const known = this.drafts.get(conversationId);
    const before = known ?? { conversationId, text: '', version: this.version, saveTime: 0 };
    if (before.text === text) return { draft: before, saved: true };
    if ((known?.version ?? 0) !== knownVersion) return { draft: before, saved: false };
    const draft = { conversationId, text, version: (this.version += 1), saveTime: 1 };
    if (text === '') this.drafts.delete(conversationId);
    else this.drafts.set(conversationId, draft);
    for (const device of this.devices) device.hear({ type: 'draft', draft });
    return { draft, saved: true };
  }
}

class Device {
  readonly texts = new Map<string, string>();
  readonly known = new Map<string, string>();
  readonly drafts: SharedDrafts;
  private online = true;
  private readonly heard: ((event: ChatEvent) => void)[] = [];
  private readonly seen: (() => void)[] = [];

  constructor(
    private readonly account: Account,
    clock: FakeClock,
  ) {
    const answer = async <T>(make: () => T) => {
      await Promise.resolve();
      if (!this.online) throw new ClientError(Code.Unavailable, 'UNREACHABLE', 'no server');
      return make();
    };
    this.drafts = new SharedDrafts({
      clock,
      calls: {
        saveDraft: (request) => answer(() => account.save(request)),
        listDrafts: () =>
          answer(() => ({
            items: [...account.drafts.values()],
            nextPageToken: '',
            lastVersion: account.version,
          })),
      },
      model: {
        on: (listener) => {
          this.heard.push(listener);
          return () => undefined;
        },
        subscribe: (listener) => {
          this.seen.push(listener);
          return () => undefined;
        },
        getSnapshot: () =>
          ({ connection: { state: this.online ? 'connected' : 'reconnecting' } }) as ReturnType<
            ConstructorParameters<typeof SharedDrafts>[0]['model']['getSnapshot']
          >,
      },
      storage: {
        ids: () => [...new Set([...this.texts.keys(), ...this.known.keys()])],
        text: (id) => this.texts.get(id) ?? '',
        write: (id, text) => void this.texts.set(id, text),
        kept: (id) => this.known.get(id) ?? '',
        keep: (id, value) => void this.known.set(id, value),
      },
    });
    account.devices.push(this);
    this.drafts.start();
    onTestFinished(() => this.drafts.close());
  }

  get text(): string {
    return this.texts.get('c') ?? '';
  }

  get other(): string | undefined {
    return this.drafts.getSnapshot().get('c')?.text;
  }

  type(text: string): void {
    this.texts.set('c', text);
    this.drafts.edited('c');
  }

  hear(event: ChatEvent): void {
    if (this.online) for (const listener of this.heard) listener(event);
  }

  connect(online: boolean): void {
    this.online = online;
    for (const listener of this.seen) listener();
  }
}

async function start() {
  const clock = new FakeClock();
  const account = new Account();
  const [phone, desk] = [new Device(account, clock), new Device(account, clock)];
  await quiet();
  return { clock, account, phone, desk };
}

it('a draft appears on the other device some seconds after the last key, and goes when it is sent', async () => {
  const { clock, account, phone, desk } = await start();
  for (const text of ['I', 'I t', 'I think']) phone.type(text);
  await quiet();
  expect([account.saves, desk.text]).toEqual([0, '']);
  await clock.pass(4_000);
  expect([account.saves, desk.text]).toEqual([1, 'I think']);
  // The draft was continued on the other device, and sent.
  await clock.pass(60_000);
  desk.type('I think so');
  await desk.drafts.flush();
  expect(phone.text).toBe('I think so');
  desk.type('');
  await clock.pass(1_000);
  expect([phone.text, account.drafts.size, phone.other, desk.other]).toEqual(['', 0, undefined, undefined]);
});

it('offers the other version where both have changed, and loses neither', async () => {
  const { clock, account, phone, desk } = await start();
  phone.type('one');
  await clock.pass(60_000);
  phone.connect(false);
  phone.type('one, offline');
  desk.type('one, at the desk');
  await clock.pass(60_000);
  expect([phone.text, desk.text, phone.other]).toEqual(['one, offline', 'one, at the desk', undefined]);
  phone.connect(true);
  await quiet();
  expect([phone.text, phone.other]).toEqual(['one, offline', 'one, at the desk']);
  // Neither text is overwritten until the user has chosen one.
  const { saves } = account;
  phone.type('one, offline!');
  await clock.pass(60_000);
  expect(account.saves).toBe(saves);
  expect([account.drafts.get('c')?.text, desk.text]).toEqual(['one, at the desk', 'one, at the desk']);
  await phone.drafts.keepOwn('c');
  expect([phone.other, desk.text]).toEqual([undefined, 'one, offline!']);

  desk.type('mine');
  phone.type('theirs');
  await phone.drafts.flush();
  await desk.drafts.flush();
  expect([desk.text, desk.other]).toEqual(['mine', 'theirs']);
  desk.drafts.take('c');
  await clock.pass(60_000);
  expect([desk.text, phone.text, desk.other]).toEqual(['theirs', 'theirs', undefined]);
});

it('follows the other device once a text is shared, and does not change what was typed since', async () => {
  const { clock, phone, desk } = await start();
  phone.type('I th');
  await clock.pass(3_500);
  desk.type('I thought');
  await desk.drafts.flush();
  expect([phone.text, phone.other]).toEqual(['I thought', undefined]);
  desk.type('');
  await clock.pass(1_000);
  expect([phone.text, phone.other]).toEqual(['', undefined]);
  desk.type('I thought');
  await desk.drafts.flush();
  // A draft that arrives during a save is compared with the text typed since.
  phone.type('I thought it');
  const saved = phone.drafts.flush();
  phone.type('I thought it over');
  await saved;
  expect([phone.text, phone.other]).toEqual(['I thought it over', undefined]);
  await clock.pass(4_000);
  expect(phone.other).toBeUndefined();
});

it('a device that was away learns that a draft was sent, and keeps what it has changed', async () => {
  const { clock, account, phone, desk } = await start();
  phone.type('hello');
  await clock.pass(60_000);
  phone.connect(false);
  desk.type('');
  await clock.pass(1_000);
  phone.connect(true);
  await quiet();
  expect(phone.text).toBe('');
  phone.type('hello');
  await clock.pass(60_000);
  phone.connect(false);
  phone.type('hello again');
  desk.type('');
  await clock.pass(60_000);
  phone.connect(true);
  await clock.pass(4_000);
  expect([phone.text, phone.other, desk.text, account.drafts.size]).toEqual([
    'hello again',
    undefined,
    'hello again',
    1,
  ]);
});

it('a draft that a restore has lost is saved again, and reaches other devices', async () => {
  const { account, phone, desk } = await start();
  desk.connect(false);
  phone.type('after the backup');
  await phone.drafts.flush();
  phone.connect(false);
  account.drafts.clear();
  // Drafts in other conversations have used its version again.
  account.version = 2;
  for (const device of [phone, desk]) {
    device.drafts.forgetVersions();
    device.connect(true);
  }
  await quiet();
  expect([phone.text, desk.text]).toEqual(['after the backup', 'after the backup']);
});
