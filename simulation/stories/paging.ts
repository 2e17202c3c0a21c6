import { reserveShares } from '../../src/chat/store-access/reserve-shares.js';
import { OnCallTeam, type Alert } from '../stage/on-call-team.js';
import type { Scenario, Stage } from '../stage/stage.js';

const steps = {
  fire: async (team, alert) => team.tell(alert, true),
  recover: async (team, alert) => team.tell(alert, false),
  storm: async (team) => team.beginStorm(),
  snooze: async (team) => team.work('snooze'),
  /** The store is full, but has room for pages. */
  full: (_team, _alert, stage) => useReserve(stage, 0),
  /** New pages are refused too. */
  exhausted: (_team, _alert, stage) => useReserve(stage, reserveShares.page),
  window: async (team) => team.startWindow(),
  end: async (team) => team.endWindows(),
  /** Long enough for the leader's jobs, but not for an election. */
  soon: async (_team, _alert, stage) => stage.wait(700),
  /** Long enough for an election, and for the new leader's jobs. */
  wait: async (_team, _alert, stage) => stage.wait(2_800),
} satisfies Record<string, (team: OnCallTeam, alert: Alert, stage: Stage) => Promise<void> | void>;

function useReserve(stage: Stage, share: number): void {
  stage.cluster.environment.data.reserveUsed = share;
}

type Steps = readonly (keyof typeof steps)[];

function story(kind: 'alert' | 'monitor', before: Steps, during: Steps, ...jobs: string[]): Scenario {
  return {
    name: ['paging', kind, ...before, 'then', ...during].filter((word) => word !== 'wait').join('-'),
    weight: 10,
    jobs,
    async play(stage) {
      const team = await OnCallTeam.create(stage);
      const alert = await team.addAlert(kind);
      const take = async (some: Steps): Promise<void> => {
        for (const step of some) await steps[step](team, alert, stage);
      };
      await take(before);
      await stage.withFaults(async () => take(during));
      await team.check();
    },
  };
}

export const pagingStories: readonly Scenario[] = [
  story('monitor', [], ['fire', 'wait', 'recover', 'wait'], 'heartbeat_monitors'),
  story('monitor', ['fire', 'wait'], ['recover', 'wait', 'fire', 'wait'], 'heartbeat_monitors'),
  story('alert', [], ['fire', 'recover', 'fire']),
  story('alert', ['fire'], ['window', 'wait', 'end', 'wait'], 'maintenance_windows'),
  story('alert', ['window', 'fire'], ['end', 'wait', 'recover', 'fire'], 'maintenance_windows'),
  story('alert', ['storm'], ['fire', 'wait', 'recover', 'wait'], 'alert_storms'),
  story('alert', ['storm', 'fire'], ['soon', 'recover', 'wait'], 'alert_storms'),
  story('alert', ['storm', 'fire', 'wait'], ['snooze', 'recover', 'wait'], 'alert_storms'),
  story('alert', ['storm', 'fire', 'wait', 'snooze', 'wait'], ['recover']),
  story('alert', ['storm', 'window', 'fire'], ['end', 'wait', 'recover', 'wait'], 'maintenance_windows'),
  story('alert', ['full'], ['fire', 'recover', 'fire']),
  story('monitor', ['full'], ['fire', 'wait', 'recover', 'wait'], 'heartbeat_monitors'),
  story('alert', ['storm', 'full', 'fire', 'exhausted'], ['soon', 'recover', 'wait'], 'alert_storms'),
];
