import { timestampFromMs, timestampMs } from '@bufbuild/protobuf/wkt';
import { DrillReach, DrillService, KeyReadiness } from '../../../api/holdfast/v1/drill_pb.js';
import { admin, session, sessionUnless } from '../../../rpc/auth/policies.js';
import { unary } from '../../../rpc/route.js';
import type { Routes } from '../../../rpc/route.js';
import { methodNames, resultNames } from '../../../wire/urgent-timeline.js';
import type { DrillAnswers } from './drill-answers.js';
import type { DrillStore } from './drill-store.js';

type Drills = { readonly admin: DrillStore; readonly answers: DrillAnswers };

const { method } = DrillService;

const ordinaryAdmin = { ...admin, priority: 'ordinary' } as const;

const reaches = {
  pending: DrillReach.UNSPECIFIED,
  pushed: DrillReach.PUSHED,
  noDevice: DrillReach.NO_DEVICE,
  refused: DrillReach.REFUSED,
  unreachable: DrillReach.UNREACHABLE,
  quiet: DrillReach.QUIET,
};

const readinesses = {
  ready: KeyReadiness.READY,
  notSetUp: KeyReadiness.NOT_SET_UP,
  noDevice: KeyReadiness.NO_DEVICE,
};

export const drillRoutes: Routes<{ readonly drills: Drills }> = [
  unary(method.startDrill, 'change', ordinaryAdmin, async (call, { id, to, email }, actor) => {
    await call.chat.drills.admin.start(actor, id, to, email);
    return {};
  }),

  unary(method.setDrillSchedule, 'change', ordinaryAdmin, async (call, { schedule }, actor) => {
    const nextTime = schedule?.nextTime ? timestampMs(schedule.nextTime) : 0;
    await call.chat.drills.admin.setSchedule(actor, schedule && { ...schedule, nextTime });
    return {};
  }),

  unary(method.listDrills, 'read', ordinaryAdmin, async (call, _, actor) => {
    const { drills, schedule } = await call.chat.drills.admin.list(actor);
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

  unary(method.listDrillResults, 'read', ordinaryAdmin, async (call, { id, pageToken }, actor) => {
    const page = await call.chat.drills.admin.results(actor, id, pageToken);
    const results = page.results.map(({ username, reach, answerTime, deliveries, encryption }) => ({
      username,
      reach: reaches[reach],
      ...(encryption && { encryption: readinesses[encryption] }),
      deliveries: deliveries.map((one) => ({
        method: methodNames.valueOf(one.method),
        result: resultNames.valueOf(one.result),
        count: one.count,
      })),
      ...(answerTime !== null && { answerTime: timestampFromMs(answerTime) }),
    }));
    return { results, nextPageToken: page.nextPageToken };
  }),

  unary(method.getPendingDrill, 'read', { ...session, breakGlass: true }, async (call, _, caller) => {
    const drill = await call.chat.drills.answers.pending(caller);
    return drill ? { ...drill, pending: true, createTime: timestampFromMs(drill.createTime) } : {};
  }),

  unary(
    method.answerDrill,
    'change',
    { ...sessionUnless(({ pushToken }) => pushToken !== ''), breakGlass: true },
    async (call, { pushToken }, caller) => {
      const { answers } = call.chat.drills;
      return { answered: await (caller ? answers.answer(caller) : answers.answerWith(pushToken)) };
    },
  ),
];
