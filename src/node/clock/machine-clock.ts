import { uptime } from 'node:os';

/** The two clocks of a machine, in milliseconds. */
export type MachineClock = {
  /** Since 1970. It can be wrong, and it can jump. */
  readonly wall: () => number;
  /** Since an arbitrary moment. Nobody can set it. */
  readonly monotonic: () => number;
};

/** Milliseconds. Some systems count their uptime in whole seconds. */
const uptimeError = 2_000;

/** `performance.now` stops while a machine sleeps, which would look like a jump of the date. The uptime goes on. */
export function machineClock(): MachineClock {
  const uptimeLead = (): number => uptime() * 1_000 - performance.now();
  const firstLead = uptimeLead();
  let wallLead = Date.now() - performance.now();
  let slept = 0;
  return {
    wall: () => Date.now(),
    monotonic: () => {
      const awake = performance.now();
      const lead = Date.now() - awake;
      // Reading the uptime is slow, and only needed when the other two clocks have moved apart.
      if (Math.abs(lead - wallLead) > uptimeError) {
        wallLead = lead;
        const total = uptimeLead() - firstLead;
        if (total > slept + uptimeError) slept = total;
      }
      return awake + slept;
    },
  };
}
