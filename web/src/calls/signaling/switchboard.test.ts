import { describe, expect, it } from 'vitest';
import type { CallSignal } from '../../../../src/client/rpc/call-signal-client.js';
import type { Ending } from './call-view.js';
import type { PeerConnection } from './peer-link.js';
import { Switchboard } from './switchboard.js';

const voice = { muted: false, video: 'none' } as const;
const step = 500;

/** Connects when the answer to its latest offer arrives, and until the network changes. */
class FakeConnection implements PeerConnection {
  other: FakeConnection | undefined;
  isClosed = false;
  private offers = 0;
  private network = -1;
  private readonly id: number;

  constructor(
    private readonly world: World,
    private readonly onTold: (content: string) => void,
  ) {
    this.id = world.connections.push(this) - 1;
  }

  get isConnected(): boolean {
    return !this.isClosed && this.other?.isClosed === false && this.network === this.world.network;
  }

  offer(): Promise<string> {
    this.offers += 1;
    return Promise.resolve(`${this.offers} ${this.world.network}`);
  }

  answer(offer: string): Promise<string> {
    return Promise.resolve(`${offer} ${this.id}`);
  }

  async accept(answer: string): Promise<void> {
    await Promise.resolve();
    const [offers, network = -1, id = -1] = answer.split(' ').map(Number);
    const other = this.world.connections[id];
    if (offers !== this.offers || !other || !this.world.isPassable) return;
    Object.assign(this, { other, network });
    Object.assign(other, { other: this, network });
  }

  tell(content: string): void {
    const { other } = this;
    if (this.isConnected) queueMicrotask(() => other?.onTold(content));
  }

  close(): void {
    this.isClosed = true;
  }
}

type Tab = {
  accountId: string;
  board: Switchboard<FakeConnection>;
  endings: Ending[];
  blocks: string[];
  told: string[];
};

/** Servers that lose, double and delay signals. Conversations are `group`, or two names such as `ann+ben`. */
class World {
  readonly connections: FakeConnection[] = [];
  readonly doubted = new Set<string>();
  tabs: Tab[] = [];
  network = 0;
  isPassable = true;
  private now = 0;
  private ids = 0;
  private underWay: { at: number; tab: Tab; signal: CallSignal }[] = [];

  constructor(private seed: number) {}

  tab(accountId: string): Tab {
    const endings: Ending[] = [];
    const blocks: string[] = [];
    const told: string[] = [];
    const board = new Switchboard<FakeConnection>({
      accountId,
      now: () => this.now,
      time: () => this.now,
      newId: () => `d${(this.ids += 1)}`,
      send: (signal) => this.spread({ ...signal, accountId, username: accountId }),
      connect: (onTold) => new FakeConnection(this, onTold),
      isDirect: (id) => id !== 'group',
      isBlocked: (id) => blocks.includes(id),
      doubt: (sender) => this.doubted.add(sender.accountId),
      onPeer: (change, username) => told.push(`${username} ${change}`),
      onRingOver: (_, username, isHandled) => told.push(`${username} ${isHandled ? 'handled' : 'missed'}`),
      onEnded: (ending) => endings.push(ending),
    });
    const tab = { accountId, board, endings, blocks, told };
    this.tabs.push(tab);
    return tab;
  }

  async pass(seconds: number): Promise<void> {
    for (const end = this.now + seconds * 1_000; this.now < end; this.now += step) {
      const due = this.underWay.filter(({ at }) => at <= this.now);
      this.underWay = this.underWay.filter(({ at }) => at > this.now);
      for (const { tab, signal } of due) if (this.tabs.includes(tab)) tab.board.receive(signal);
      for (const { board } of this.tabs) board.tick();
      for (let turn = 0; turn < 6; turn += 1) await Promise.resolve();
    }
  }

  async call(conversationId: string, ...tabs: Tab[]): Promise<void> {
    for (const { board } of tabs) board.join(conversationId, voice);
    await this.pass(40);
  }

  private spread(signal: CallSignal): void {
    const { conversationId: id, toAccountId } = signal;
    for (const tab of this.tabs) {
      const isMember = id === 'group' || id.split('+').includes(tab.accountId);
      if (!isMember || (toAccountId !== '' && toAccountId !== tab.accountId)) continue;
      for (const chance of [0.8, 0.2])
        if (this.random() < chance) this.underWay.push({ at: this.now + this.random() * 2_000, tab, signal });
    }
  }

  private random(): number {
    this.seed = (Math.imul(this.seed, 1_664_525) + 1_013_904_223) >>> 0;
    return this.seed / 2 ** 32;
  }
}

const states = ({ board }: Tab) =>
  board.view.call?.peers.map(({ username, state }) => `${username} ${state}`).sort();
const callers = ({ board }: Tab) => board.view.callers.map(({ username }) => username);

describe.each([1, 2, 3, 4, 5])('over a bad network, seed %i', (seed) => {
  const begin = () => {
    const world = new World(seed);
    return {
      world,
      ann: world.tab('ann'),
      ben: world.tab('ben'),
      phone: world.tab('ben'),
      cleo: world.tab('cleo'),
    };
  };

  it('rings on all devices until one answers, sends no addresses before, and ends for both', async () => {
    const { world, ann, ben, phone } = begin();
    await world.call('ann+ben', ann);
    expect([callers(ben), callers(phone), world.connections]).toEqual([['ann'], ['ann'], []]);
    await world.pass(6);
    expect(ann.endings).toEqual(['noAnswer']);
    ann.board.join('ann+ben', voice);
    await world.pass(15);
    await world.call('ann+ben', ben);
    expect([states(ann), states(ben), callers(phone)]).toEqual([['ben connected'], ['ann connected'], []]);
    ben.board.leave('hungUp');
    await world.pass(20);
    expect([ann.endings, callers(ben), phone.board.view.present]).toEqual([['noAnswer', 'over'], [], []]);
    expect(world.connections.filter(({ isClosed }) => !isClosed)).toEqual([]);
  });

  it('stops everywhere when one device declines', async () => {
    const { world, ann, ben, phone } = begin();
    ann.board.join('ann+ben', voice);
    await world.pass(12);
    ben.board.decline('ann+ben');
    await world.pass(15);
    expect([ann.endings, callers(ben), callers(phone)]).toEqual([['declined'], [], []]);
  });

  it('connects two who call each other at once, and tells a third that they are busy', async () => {
    const { world, ann, ben, phone, cleo } = begin();
    await world.call('ann+ben', ann, ben);
    await world.call('ben+cleo', cleo);
    expect([states(ann), cleo.endings, callers(phone)]).toEqual([['ben connected'], ['busy'], []]);
  });

  it('lets people join a group late, leave and vanish, and never rings', async () => {
    const { world, ann, ben, phone, cleo } = begin();
    await world.call('group', ann, ben);
    expect([callers(cleo), cleo.board.view.present.length]).toEqual([[], 2]);
    await world.call('group', cleo, phone);
    expect(states(ann)).toEqual(['ben connected', 'ben connected', 'cleo connected']);
    phone.board.leave('hungUp');
    world.tabs = [ann, ben, phone];
    for (const { connection } of cleo.board.view.call?.peers ?? []) connection?.close();
    await world.pass(35);
    expect([states(ann), states(ben)]).toEqual([['ben connected'], ['ann connected']]);
  });

  it('rings a member into a group on all devices, and again after a refusal', async () => {
    const { world, ann, ben, phone, cleo } = begin();
    const invites = () => ann.board.view.call?.invites.map(({ state }) => state);
    await world.call('group', ann);
    ann.board.setMessage(7);
    ann.board.invite({ accountId: 'ben', username: 'ben' });
    await world.pass(12);
    expect([callers(ben), callers(phone), callers(cleo), invites()]).toEqual([
      ['ann'],
      ['ann'],
      [],
      ['ringing'],
    ]);
    ben.board.decline('group');
    await world.pass(15);
    expect([callers(ben), callers(phone), invites()]).toEqual([[], [], ['declined']]);
    ann.board.invite({ accountId: 'ben', username: 'ben' });
    await world.pass(12);
    expect([callers(ben), invites()]).toEqual([['ann'], ['ringing']]);
    await world.call('group', ben);
    expect([callers(phone), invites(), ben.board.view.call?.seq]).toEqual([[], [], 7]);
    expect(ann.told).toEqual(['ben handled', 'ben joined', 'ben handled']);
  });

  it('tells the ringer who is busy, and shows a block as no answer', async () => {
    const { world, ann, ben, phone, cleo } = begin();
    const dan = world.tab('dan');
    cleo.blocks.push('ann');
    await world.call('ben+dan', ben, dan);
    await world.call('group', ann);
    for (const name of ['ben', 'cleo']) ann.board.invite({ accountId: name, username: name });
    const invites = () => ann.board.view.call?.invites.map(({ username, state }) => `${username} ${state}`);
    await world.pass(18);
    expect([invites(), callers(phone), callers(cleo)]).toEqual([['ben busy', 'cleo ringing'], [], []]);
    await world.pass(30);
    expect([invites(), ann.told]).toEqual([['cleo noAnswer'], ['ben missed', 'cleo missed']]);
  });

  it('shows a call to an app that opens later, and forgets it when everybody has vanished', async () => {
    const { world, ann, ben } = begin();
    await world.call('group', ann, ben);
    ann.board.setMessage(9);
    ben.board.setMessage(8);
    await world.pass(15);
    const late = world.tab('dan');
    await world.pass(12);
    expect(late.board.view.present.map(({ seq }) => seq)).toEqual([8, 8]);
    world.tabs = [late];
    await world.pass(20);
    expect([late.board.view.present, late.board.isIdle]).toEqual([[], true]);
  });

  it('tells who joins and leaves, and hangs up after five minutes alone', async () => {
    const { world, ann, ben } = begin();
    await world.call('group', ann);
    await world.call('group', ben);
    await world.pass(300);
    ben.board.leave('hungUp');
    await world.pass(295);
    expect([ann.told, ben.told, ann.endings]).toEqual([['ben joined', 'ben left'], [], []]);
    await world.pass(15);
    expect([ann.endings, ann.board.isIdle]).toEqual([['leftAlone'], true]);
  });

  it('refuses the third device of one person, also when all come at once', async () => {
    const { world, ann, ben, phone } = begin();
    const third = world.tab('ben');
    await world.call('group', ann, ben, phone, third);
    await world.call('group', third);
    expect([third.endings, states(ann)]).toEqual([
      ['thirdDevice', 'thirdDevice'],
      ['ben connected', 'ben connected'],
    ]);
  });

  it.each([
    { devices: 1, since: Number.MAX_SAFE_INTEGER },
    { devices: 8, since: 0 },
  ])(
    'lets people join after $devices devices of one member that claim the time $since',
    async ({ devices, since }) => {
      const { world, ann, ben } = begin();
      const from = { conversationId: 'group', accountId: 'cleo', username: 'cleo', toAccountId: '' };
      for (let at = 0; at < devices; at += 1) {
        const content = JSON.stringify({
          type: 'here',
          device: `x${at}`,
          count: 1,
          since,
          rings: false,
          ...voice,
        });
        for (const { board } of [ann, ben]) board.receive({ ...from, content });
      }
      await world.call('group', ann, ben);
      expect([states(ann), states(ben)]).toEqual([['ben connected'], ['ann connected']]);
    },
  );

  it('refuses the ninth device, also when two come at once', async () => {
    const world = new World(seed);
    const tabs = Array.from({ length: 10 }, (_, at) => world.tab(`p${at}`));
    await world.call('group', ...tabs.slice(0, 7));
    await world.call('group', ...tabs.slice(7, 9));
    await world.call('group', ...tabs.slice(9));
    expect(tabs.map(({ endings }) => endings.join())).toEqual([...Array<string>(8).fill(''), 'full', 'full']);
    expect(tabs.flatMap((tab) => states(tab) ?? []).filter((one) => one.endsWith(' connected'))).toHaveLength(
      56,
    );
  });

  it('goes on without servers, where muting and hanging up still work', async () => {
    const { world, ann, ben } = begin();
    await world.call('ann+ben', ann, ben);
    for (const { board } of world.tabs) board.setOnline(false);
    ben.board.setSending({ muted: true, video: 'screen' });
    await world.pass(300);
    expect(ann.board.view.call?.peers).toMatchObject([{ state: 'connected', muted: true, video: 'screen' }]);
    ben.board.leave('hungUp');
    await world.pass(1);
    expect(ann.endings).toEqual(['over']);
  });

  it('asks about somebody who is silent, and drops those who are removed or blocked', async () => {
    const { world, ann, ben, cleo } = begin();
    await world.call('group', ann, ben, cleo);
    cleo.board.setOnline(false);
    await world.pass(20);
    expect([world.doubted.has('cleo'), states(ann)]).toEqual([true, ['ben connected', 'cleo connected']]);
    ann.board.expel('group', 'cleo');
    ann.blocks.push('ben');
    await world.pass(20);
    expect(states(ann)).toEqual([]);
  });

  it('restarts ICE after a change of network, and says when devices cannot reach each other', async () => {
    const { world, ann, ben } = begin();
    await world.call('ann+ben', ann, ben);
    const before = world.connections.length;
    world.network += 1;
    await world.pass(30);
    expect([states(ann), world.connections.length]).toEqual([['ben connected'], before]);
    world.network += 1;
    world.isPassable = false;
    await world.pass(30);
    expect([states(ann), states(ben)]).toEqual([['ben unreachable'], ['ann unreachable']]);
    world.isPassable = true;
    await world.pass(40);
    expect(states(ben)).toEqual(['ann connected']);
  });
});

it('ignores nonsense, and what one person says about the device of another', async () => {
  const world = new World(1);
  const [ann, ben] = [world.tab('ann'), world.tab('ben')];
  await world.call('group', ann, ben);
  const from = { conversationId: 'group', accountId: 'cleo', username: 'cleo', toAccountId: '' };
  const wrong = ['{', 'null', '7', '{"type":"constructor"}', '{"type":"here","device":"x","count":"1"}'];
  for (const content of [...wrong, '{"type":"bye","device":"d2"}']) ann.board.receive({ ...from, content });
  expect([states(ann), ann.board.view.present.length]).toEqual([['ben connected'], 1]);
});
