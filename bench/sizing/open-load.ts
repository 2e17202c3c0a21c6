// Actions arrive as a Poisson process, whatever the responses take. Only subscriptions are repeated after a refusal.
import { setTimeout as sleep } from 'node:timers/promises';
import { Refused } from '../testbed/exchange-client.js';
import { inTurns } from '../testbed/fill.js';
import { numbers, textOf } from '../testbed/texts.js';
import { turn } from '../testbed/turn.js';
import { hourly, shares, weighted, type Action } from './mix.js';
import type { Member } from './organisation.js';
import { Person, type Seat } from './person.js';
import { Tally } from './tally.js';

const actions = Object.keys(hourly) as Action[];
const weights = Object.values(hourly);
const perMillisecond = weights.reduce<number>((sum, count) => sum + count, 0) / 3_600_000;
/** Milliseconds to wait for outstanding responses and deliveries, and for people to connect. */
const settleTimeout = 30_000;
const connectTimeout = 120_000;

type Sent = {
  readonly due: number;
  readonly tally: Tally;
  readonly sender: Person;
  missing: number;
  acknowledged: boolean;
};

export class OpenLoad {
  private readonly people: readonly Person[];
  private readonly random = numbers(2);
  /** Messages that have yet to reach somebody, by id. */
  private readonly undelivered = new Map<string, Sent>();
  /** Connected members, by conversation. */
  private readonly present = new Map<string, number>();
  private connected = 0;
  private inFlight = 0;
  private lastId = 0;

  constructor(members: readonly Member[], webAddresses: readonly string[]) {
    const onMessage = this.receive.bind(this);
    this.people = members.map((member, i) => new Person(member, turn(webAddresses, i), onMessage));
  }

  /** Connects or disconnects people until there are `count`. */
  async resize(count: number): Promise<void> {
    for (const person of this.people.slice(count, this.connected)) person.leave();
    const added = this.people.slice(this.connected, count);
    this.connected = count;
    this.present.clear();
    for (const { conversation } of this.people.slice(0, count).flatMap(({ seats }) => seats))
      this.present.set(conversation.id, (this.present.get(conversation.id) ?? 0) + 1);
    const isLate = await Promise.race([
      inTurns(added.length, (i) => turn(added, i).connect(), 100),
      sleep(connectTimeout, true, { ref: false }),
    ]);
    if (isLate) throw new Error(`${count} people could not connect`);
  }

  /**
   * Runs the mix at `factor` times its rate. Returns a tally for each second, which is complete after `settle`. `only`: leaves
   * out the other actions.
   */
  async run(seconds: number, factor = 1, only?: Action): Promise<Tally[]> {
    const tallies = Array.from({ length: seconds }, () => new Tally());
    const gap = () => -Math.log(1 - this.random()) / (perMillisecond * this.connected * factor);
    const start = performance.now();
    for (let at = gap(); at < seconds * 1_000; at += gap()) {
      while (performance.now() < start + at) await sleep(2);
      const action = turn(actions, weighted(weights, this.random()));
      if (action === (only ?? action))
        void this.perform(action, start + at, turn(tallies, Math.floor(at / 1_000)));
    }
    await sleep(Math.max(0, start + seconds * 1_000 - performance.now()));
    return tallies;
  }

  /** Waits for what is under way. Returns how many acknowledged messages have not reached all their recipients. */
  async settle(): Promise<number> {
    const missing = () => [...this.undelivered.values()].filter(({ acknowledged }) => acknowledged).length;
    const end = performance.now() + settleTimeout;
    while ((this.inFlight > 0 || missing() > 0) && performance.now() < end) await sleep(50);
    const lost = missing();
    this.undelivered.clear();
    return lost;
  }

  private async perform(action: Action, due: number, tally: Tally): Promise<void> {
    tally.lags.push(performance.now() - due);
    tally.calls += 1;
    this.inFlight += 1;
    try {
      await this.act(action, due, tally);
      tally.succeeded += 1;
    } catch (error) {
      if (!(error instanceof Refused)) tally.failures.push(String(error));
      else if (error.retryDelayMs === undefined) tally.failures.push(error.reason);
      else tally.refusals.push(performance.now() - due);
    }
    this.inFlight -= 1;
  }

  private act(action: Action, due: number, tally: Tally): Promise<unknown> {
    if (action === 'reconnect') return this.pick((person) => person.idle).person.reconnect();
    const { person, seat } = this.pick((_, { read, received }) => action !== 'markRead' || read < received);
    return action === 'send' ? this.send(person, seat, due, tally) : person[action](seat);
  }

  /** A random person and conversation, if possible a suitable one. */
  private pick(suits: (person: Person, seat: Seat) => boolean): { person: Person; seat: Seat } {
    for (let tries = 1; ; tries += 1) {
      const person = turn(this.people, Math.floor(this.random() * this.connected));
      const seat = turn(person.seats, weighted(shares, this.random()));
      if (tries === 50 || suits(person, seat)) return { person, seat };
    }
  }

  private async send(sender: Person, seat: Seat, due: number, tally: Tally): Promise<void> {
    const id = `load-${++this.lastId}`;
    const missing = (this.present.get(seat.conversation.id) ?? 1) - 1;
    const sent = { due, tally, sender, missing, acknowledged: false };
    if (missing > 0) this.undelivered.set(id, sent);
    tally.sends += 1;
    tally.expected += sent.missing;
    await sender.send(seat, id, textOf(this.random));
    sent.acknowledged = true;
    tally.acknowledged += 1;
  }

  private receive(person: Person, id: string): void {
    const sent = this.undelivered.get(id);
    if (!sent || sent.sender === person) return;
    sent.tally.deliveries.push(performance.now() - sent.due);
    sent.missing -= 1;
    if (sent.missing === 0) this.undelivered.delete(id);
  }
}
