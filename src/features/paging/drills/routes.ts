import { timestampMs } from '@bufbuild/protobuf/wkt';
import { DrillService } from '../../../api/holdfast/v1/drill_pb.js';
import { admin, session, sessionUnless } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { DrillAnswers } from './drill-answers.js';
import type { DrillStore } from './drill-store.js';

type Drills = { readonly admin: DrillStore; readonly answers: DrillAnswers };

const { method } = DrillService;

const ordinaryAdmin = { ...admin, priority: 'ordinary' } as const;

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
    return call.chat.drills.admin.list(actor);
  }),

  unary(method.listDrillResults, 'read', ordinaryAdmin, async (call, { id, pageToken }, actor) => {
    const page = await call.chat.drills.admin.results(actor, id, pageToken);
    // The API has no value for a pending result.
    const results = page.results.map((one) => ({
      ...one,
      reach: one.reach === 'pending' ? undefined : one.reach,
    }));
    return { ...page, results };
  }),

  unary(method.getPendingDrill, 'read', { ...session, breakGlass: true }, async (call, _, caller) => {
    const drill = await call.chat.drills.answers.pending(caller);
    return drill ? { ...drill, pending: true } : {};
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
