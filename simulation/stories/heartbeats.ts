import { timestampMs } from '@bufbuild/protobuf/wkt';
import { UrgentState } from '../../src/api/holdfast/v1/content_pb.js';
import { MonitorService } from '../../src/api/holdfast/v1/monitor_pb.js';
import { UrgentSenders, UrgentService } from '../../src/api/holdfast/v1/urgent_pb.js';
import { requestWeb } from '../cluster/web-port.js';
import type { Scenario, Stage } from '../stage/stage.js';

const jobs = ['heartbeat_monitors'];

/** Ann's channel has a monitor with a grace time of ten seconds. */
async function startMonitor(stage: Stage, periodSeconds = 86_400) {
  await stage.start();
  const ann = await stage.person('ann');
  const conversationId = await stage.channel(ann);
  await ann.call(UrgentService.method.setEscalationPolicy, {
    conversationId,
    policy: { senders: UrgentSenders.MEMBERS, repeatSeconds: 600, steps: [{ people: ['ann'] }] },
  });
  const settings = { conversationId, name: 'backup', periodSeconds, graceSeconds: 10 };
  const [url = ''] = (await ann.call(MonitorService.method.createHeartbeatMonitor, settings)).urls;
  /** The texts of the open pages, and of the reports of excuses. */
  const news = async (): Promise<string[]> =>
    (await ann.messages(conversationId))
      .filter(({ content, text }) =>
        content?.type.case === 'urgent'
          ? content.type.value.state === UrgentState.OPEN
          : text.includes('excused'),
      )
      .map(({ text }) => text);
  const lastCallTime = async (): Promise<number> => {
    const [monitor] = (await ann.call(MonitorService.method.listHeartbeatMonitors, {})).monitors;
    return monitor?.lastCallTime ? timestampMs(monitor.lastCallTime) : 0;
  };
  return { url, news, lastCallTime };
}

export const heartbeatStories: readonly Scenario[] = [
  {
    name: 'heartbeat-failure-log',
    weight: 10,
    jobs,
    async play(stage) {
      const { url, news } = await startMonitor(stage);
      await stage.withFaults(async () => {
        await stage.web({ url: `${url}/start` });
        await stage.web({ url: `${url}/23`, body: 'No space left on device' });
        await stage.wait(2_800);
      });
      const hasDetails = async () =>
        (await news()).map((text) => /exit code: 23[^]*No space left/.test(text));
      await stage.eventually("G16: a failure has one page, with the job's log", hasDetails, [true]);
      await stage.web({ url: `${url}/0` });
      await stage.eventually('a success ends the page', news, []);
    },
  },
  {
    name: 'heartbeat-unfinished-run',
    weight: 10,
    jobs,
    async play(stage) {
      const { url, news } = await startMonitor(stage);
      // Downtime before the start excuses nothing.
      await stage.wait(2_000);
      await stage.web({ url: `${url}/start` });
      await stage.wait(14_000);
      await stage.withFaults(async () => stage.wait(4_800));
      const isTold = async () => (await news()).length > 0;
      await stage.eventually('G16: a run without an end pages, or its excuse is reported', isTold, true);
      await stage.wait(3_000);
      const pages = (await news()).filter((text) => !text.includes('excused'));
      stage.expect('it has at most one page', pages.length <= 1, true);
    },
  },
  {
    name: 'heartbeat-rolling-restart',
    weight: 5,
    jobs,
    async play(stage) {
      const { url, news } = await startMonitor(stage, 20);
      await stage.web({ url });
      await stage.wait(11_000);
      for (const { index } of stage.cluster.nodes) {
        stage.cluster.fail(stage.cluster.node(index), 'crash', 3_000);
        await stage.drain();
      }
      await stage.wait(13_000);
      await stage.withFaults(async () => stage.wait(3_800));
      const kinds = async () => (await news()).map((text) => /Heartbeat (\w+)/.exec(text)?.[1]);
      await stage.eventually('G16: a rolling restart excuses no dead job', kinds, ['missed']);
    },
  },
  {
    name: 'heartbeat-refused-calls',
    weight: 5,
    jobs: ['refused_heartbeats'],
    async play(stage) {
      const { url, news, lastCallTime } = await startMonitor(stage, 20);
      const { cluster } = stage;
      const cutOff = cluster.node(cluster.leader + 1);
      await stage.web({ url });
      cluster.fail(cutOff, 'cut', 42_000);
      await stage.wait(20_000);
      await requestWeb(cutOff, { url });
      await stage.wait(20_000);
      const time = Date.now();
      stage.expect('the cut-off node refuses a call', (await requestWeb(cutOff, { url })).status, 503);
      stage.expect('the majority waits for the cut-off node', await news(), []);
      await stage.withFaults(async () => stage.wait(3_000));
      // A crash loses the calls that the node remembers.
      if (cutOff.state !== 'dead') {
        stage.expect('the refused call counts', (await lastCallTime()) >= time, true);
        stage.expect('a healthy job pages nobody', await news(), []);
      }
      const isPaged = async () => (await news()).some((text) => text.includes('missed'));
      await stage.eventually('G16: the job pages once it has stopped calling', isPaged, true);
    },
  },
];
