import { OnCallTeam } from '../stage/on-call-team.js';
import type { Scenario } from '../stage/stage.js';
import { repeat, swarm } from './swarm.js';

/** G14, G16. Alerts fire and recover, while people work on their pages and start maintenance windows. */
export const alerts: Scenario = {
  name: 'alerts',
  weight: 6,
  async play(stage) {
    const { random } = stage;
    const team = await OnCallTeam.create(stage);
    if (random.chance(0.5)) await team.addPushover();
    if (random.chance(0.4)) await team.beginStorm();
    const all = [await team.addAlert('monitor')];
    for (let left = random.int(1, 4); left > 0; left -= 1) all.push(await team.addAlert('alert'));
    const pause = random.pick([100, 1_500, 4_000]);
    const actions = {
      acknowledge: async () => team.work('acknowledge'),
      snooze: async () => team.work('snooze'),
      escalate: async () => team.work('escalate'),
      handOver: async () => team.work('handOver'),
      async window() {
        await team.startWindow(random.pick([5, 7_200]));
        await stage.wait(pause * random.next());
        await team.endWindows();
      },
    };
    const next = swarm(random, actions, random.pick(['snooze', 'window']));
    // Alertmanagers come in pairs.
    const copies = random.pick([1, 1, 2]);
    await stage.withFaults(async () => {
      const tools = all.map(async (alert) =>
        repeat(stage, random.int(1, 6), pause, async () => {
          const fires = !alert.fires || random.chance(0.15);
          await Promise.all(Array.from({ length: copies }, async () => team.tell(alert, fires)));
        }),
      );
      await Promise.all([...tools, repeat(stage, random.int(0, 5), pause, async () => next()())]);
    }, pause + 500);
    await team.check();
  },
};
