import { timestampFromMs, timestampMs } from '@bufbuild/protobuf/wkt';
import { DrillReach, DrillService } from '../../../api/holdfast/v1/drill_pb.js';
import { methodNames, resultNames } from '../../../wire/urgent-timeline.js';
import { actorOf } from '../../auth/admin-actor.js';
import { unary } from '../../rpc/route.js';
import type { Route } from '../../rpc/route.js';

const { method } = DrillService;

const reaches = {
  pending: DrillReach.UNSPECIFIED,
  pushed: DrillReach.PUSHED,
  noDevice: DrillReach.NO_DEVICE,
  refused: DrillReach.REFUSED,
  unreachable: DrillReach.UNREACHABLE,
  quiet: DrillReach.QUIET,
};

/** The methods of DrillService for administrators. */
export const drillAdminRoutes: readonly Route[] = [
  unary(method.startDrill, 'change', async (call, { id, to, email }) => {
    await call.chat.drills.admin.start(await actorOf(call), id, to, email);
    return {};
  }),
  unary(method.setDrillSchedule, 'change', async (call, { schedule }) => {
    const nextTime = schedule?.nextTime ? timestampMs(schedule.nextTime) : 0;
    await call.chat.drills.admin.setSchedule(await actorOf(call), schedule && { ...schedule, nextTime });
    return {};
  }),
  unary(method.listDrills, 'read', async (call) => {
    const { drills, schedule } = await call.chat.drills.admin.list(await actorOf(call));
    return {
      drills: drills.map(({ id, createTime }) => ({ id, createTime: timestampFromMs(createTime) })),
      ...(schedule && {
        schedule: {
          ...schedule,
          to: [...schedule.to],
          email: schedule.email === true,
          nextTime: timestampFromMs(schedule.nextTime),
        },
      }),
    };
  }),
  unary(method.listDrillResults, 'read', async (call, { id, pageToken }) => {
    const page = await call.chat.drills.admin.results(await actorOf(call), id, pageToken);
    const results = page.results.map(({ username, reach, answerTime, deliveries }) => ({
      username,
      reach: reaches[reach],
      deliveries: deliveries.map((one) => ({
        method: methodNames.valueOf(one.method),
        result: resultNames.valueOf(one.result),
        count: one.count,
      })),
      ...(answerTime !== null && { answerTime: timestampFromMs(answerTime) }),
    }));
    return { results, nextPageToken: page.nextPageToken };
  }),
];
