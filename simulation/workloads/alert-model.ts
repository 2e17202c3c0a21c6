// What must be true of one alert, given the events that Holdfast has accepted so far. It knows the source's true order of
// events, and nothing of how Holdfast stores or decides them.

import type { SourceEvent } from '../stage/alert-tool.js';

/** 'either': Holdfast can't know, or a person has overruled the source. */
export type Expectation = 'pages' | 'quiet' | 'either';

export class AlertModel {
  private readonly accepted: SourceEvent[] = [];
  /** A request that its sender has given up may still take effect: a trigger, or a recovery. */
  private readonly mayArrive = { trigger: false, recovery: false };
  private isOverruled = false;

  /** `isDated`: the events have times. `isMuted`: a rule only posts the alert. */
  constructor(
    private readonly isDated: boolean,
    private readonly isMuted: boolean,
  ) {}

  get expectation(): Expectation {
    const last = this.accepted.at(-1);
    if (!last || this.isMuted) return 'quiet';
    const newest = this.isDated ? this.accepted.reduce((a, b) => (b.number > a.number ? b : a)) : last;
    if (newest.fires) return this.isOverruled || this.mayHaveEnded(newest) ? 'either' : 'pages';
    // A trigger that follows a recovery may be a new outage, which a copy of that recovery must not end.
    const since = this.isDated ? this.accepted.indexOf(newest) : this.accepted.length;
    return this.mayArrive.trigger || this.accepted.slice(since).some(({ fires }) => fires)
      ? 'either'
      : 'quiet';
  }

  /** `wasRetried`: an earlier copy of the request got no response. */
  accept(event: SourceEvent, wasRetried: boolean): void {
    this.accepted.push(event);
    if (wasRetried) this.mayArrive[event.fires ? 'trigger' : 'recovery'] = true;
    if (event.fires) this.isOverruled = false;
  }

  /** A person has tried to resolve the page. It must page again with the next trigger. */
  resolveByHand(): void {
    this.isOverruled = true;
  }

  /** No abandoned request is left. `event` is newer than all of them, and was accepted afterward. */
  settle(event: SourceEvent): void {
    this.mayArrive.trigger = false;
    this.mayArrive.recovery = false;
    this.accept(event, false);
  }

  /** Whether a recovery that looks like this trigger's own has come after it. */
  private mayHaveEnded(trigger: SourceEvent): boolean {
    if (!this.isDated) return this.mayArrive.recovery;
    const at = this.accepted.lastIndexOf(trigger);
    const isNews = (event: SourceEvent): boolean => this.accepted.indexOf(event) > at;
    return this.accepted.some((event) => !event.fires && event.time >= trigger.start && isNews(event));
  }
}
