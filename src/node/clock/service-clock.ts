import { JumpDetector, maxDowntime, type StoredTime } from './jump-detector.js';
import type { MachineClock } from './machine-clock.js';
import { MajorityTime, agreement, type ClockSample } from './majority-time.js';

/** The states are explained at `ClockState` in proto/holdfast/v1/cluster.proto. */
export type ClockReading = {
  readonly state: 'confirmed' | 'outvoted' | 'unconfirmed' | 'jumped';
  /** The time to go by. */
  readonly time: number;
  /** Milliseconds by which the machine's clock is ahead of the trusted time. */
  readonly offset: number;
};

/** The time by which a server dates, expires and deletes (guarantee G13). */
export class ServiceClock {
  /** Undefined while there are no other voters. */
  private majority: MajorityTime | undefined;
  private readonly jumps: JumpDetector;

  /** `alone`: there is no other node to ask at the start. */
  constructor(
    readonly machine: MachineClock,
    alone: boolean,
    stored?: StoredTime,
  ) {
    this.majority = alone ? undefined : new MajorityTime(machine, stored?.time);
    // A majority knows how long a node was off, but a restart must not confirm a jump of that majority.
    this.jumps = new JumpDetector(machine.monotonic, alone || stored?.jump ? stored : undefined);
  }

  readonly now = (): number => this.read().time;

  /** Undefined while nothing irreversible may rest on the time. */
  readonly confirmedNow = (): number | undefined => {
    const { state, time } = this.read();
    return state === 'confirmed' || state === 'outvoted' ? time : undefined;
  };

  /** False until a node has heard enough clocks to serve. */
  get known(): boolean {
    return this.majority?.known ?? true;
  }

  /** Whether the time continues a confirmed one, so that it is worth storing and telling other nodes. */
  get anchored(): boolean {
    return this.majority?.anchored ?? true;
  }

  read(): ClockReading {
    const { majority } = this;
    const wall = this.machine.wall();
    const time = majority?.now(wall) ?? wall;
    const offset = wall - time;
    const jump = this.anchored ? this.jumps.check(time) : 0;
    // What is dated long ago, for example after a start in 1970, would be deleted as soon as the clock is right.
    if (jump !== 0)
      return { state: 'jumped', time: jump < -maxDowntime ? time - jump : time, offset: offset + jump };
    if (majority?.confirmed === false) return { state: 'unconfirmed', time, offset };
    return { state: offset === 0 ? 'confirmed' : 'outvoted', time, offset };
  }

  /** For the header `Date`, by which clients set their time. Undefined if the machine's clock gives the same. */
  get correctedDate(): string | undefined {
    const { time, offset } = this.read();
    return offset === 0 ? undefined : new Date(time).toUTCString();
  }

  /** The time of the majority, or of a server alone, even if it has jumped. */
  shown(): number {
    const wall = this.machine.wall();
    return this.majority?.now(wall) ?? wall;
  }

  /** Accepts a jump on an operator's word. It never overrules a majority. */
  confirmDate(): void {
    if (this.anchored) this.jumps.trust(this.shown());
  }

  /** Compares with the other voters that have answered in this round. `complete`: no more will answer. */
  compare(samples: readonly ClockSample[], voters: number, complete: boolean): void {
    if (voters <= 1) {
      this.majority = undefined;
      return;
    }
    const quorum = Math.floor(voters / 2) + 1;
    this.majority ??= MajorityTime.from(this.machine, this.now());
    if (!this.majority.confirm(samples, quorum)) {
      if (complete) this.majority.holdOver(samples, quorum);
      return;
    }
    // If another node trusts this time, this machine was only frozen, or an operator has confirmed the date there.
    const origin = this.shown() - this.machine.monotonic();
    const vouches = ({ confirmed, service = Infinity }: ClockSample): boolean =>
      confirmed === true && Math.abs(service - origin) <= agreement;
    if (this.read().state === 'jumped' && samples.some(vouches)) this.confirmDate();
  }
}
