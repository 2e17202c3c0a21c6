import type { Call } from '../../history/history.js';
import type { Span } from '../consistency/register.js';
import { turnedBy, type Switch } from '../consistency/switch.js';
import type { Findings, Violation } from '../violation.js';
import type { ChangedMessage, StateSighting } from './changed-message.js';

/**
 * Checks reactions and pins of a message: each is visible from when it is set until it is removed, and counts
 * once.
 */
export function checkMarks(message: ChangedMessage, findings: Findings): void {
  new Marks(message, findings).check();
}

class Marks {
  private readonly pin: Switch;
  /** By emoji, then by account id. */
  private readonly reactions = new Map<string, Map<string, Switch>>();

  constructor(
    private readonly message: ChangedMessage,
    private readonly findings: Findings,
  ) {
    this.pin = turnedBy(message.pins, ({ remove }) => !remove);
    for (const emoji of new Set(message.reactions.map(({ request }) => request.emoji))) {
      const here = message.reactions.filter(({ request }) => request.emoji === emoji);
      const people = new Map<string, Switch>();
      for (const person of new Set(here.map(({ request }) => request.account))) {
        const own = here.filter(({ request }) => request.account === person);
        people.set(
          person,
          turnedBy(own, ({ remove }) => !remove),
        );
      }
      this.reactions.set(emoji, people);
    }
  }

  check(): void {
    const looks = [
      ...this.message.sightings.map((one) => ({ end: one.end, look: () => this.state(one) })),
      ...this.message.reactors.map((call) => ({ end: call.end, look: () => this.list(call) })),
    ];
    for (const { look } of looks.sort((a, b) => a.end - b.end)) look();
  }

  private found(promise: Violation['promise'], kind: string, at: number, what: string): void {
    this.findings.add({ promise, kind, what: `${this.message.name}: ${what}`, at });
  }

  private state(seen: StateSighting): void {
    const { id, start, reader, state } = seen;
    if (state.deleted) return;
    if (!this.pin.look(seen, state.pinned))
      this.found('G6', 'pin', start, `${id} shows it as ${state.pinned ? '' : 'not '}pinned`);
    const shown = new Map(state.reactions.map((one) => [one.emoji, one]));
    if (shown.size !== state.reactions.length)
      this.found('G3', 'reaction-doubled', start, `${id} lists an emoji twice`);
    for (const emoji of new Set([...shown.keys(), ...this.reactions.keys()])) {
      const people = this.reactions.get(emoji) ?? new Map<string, Switch>();
      const { count, own } = shown.get(emoji) ?? { count: 0, own: false };
      const possible = [...people.values()].map((one) => one.at(seen));
      const most = possible.filter(({ on }) => on).length;
      const least = possible.filter(({ off }) => !off).length;
      const what = `${id} counts ${count} ${emoji}: ${least} to ${most} are right`;
      if (count > most) this.found('G3', 'reaction-doubled', start, what);
      if (count < least) this.found('G1', 'reaction-lost', start, what);
      this.look(seen, { id, emoji, account: reader, isThere: own });
    }
  }

  private list(call: Call<'listReactions'>): void {
    const { id, start, end, request, result } = call;
    // Deleted messages have no list of reactions.
    if (this.message.erasureTried <= end) return;
    const people = result.people ?? [];
    if (new Set(people).size !== people.length)
      this.found('G3', 'reaction-doubled', start, `${id} lists somebody twice`);
    const { emoji } = request;
    for (const account of new Set([...people, ...(this.reactions.get(emoji)?.keys() ?? [])]))
      this.look(call, { id, emoji, account, isThere: people.includes(account) });
  }

  private look(
    span: Span,
    { id, emoji, account, isThere }: { id: string; emoji: string; account: string; isThere: boolean },
  ): void {
    const one = this.reactions.get(emoji)?.get(account);
    if (one ? one.look(span, isThere) : !isThere) return;
    const what = `${id} shows ${isThere ? 'a' : 'no'} ${emoji} of ${account}, who has ${isThere ? 'none' : 'one'}`;
    this.found('G6', 'reaction', span.start, what);
  }
}
