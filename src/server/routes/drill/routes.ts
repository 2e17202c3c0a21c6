import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { DrillService } from '../../../api/holdfast/v1/drill_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';
import type { Route } from '../../rpc/route.js';
import { drillAdminRoutes } from './admin-routes.js';

const { method } = DrillService;

/** The methods of DrillService. */
export const drillRoutes: readonly Route[] = [
  ...drillAdminRoutes,
  unary(method.getPendingDrill, 'read', async (call) => {
    const drill = await call.chat.drills.answers.pending(await authenticate(call));
    return drill ? { ...drill, pending: true, createTime: timestampFromMs(drill.createTime) } : {};
  }),
  unary(method.answerDrill, 'change', async (call, { pushToken }) => {
    const { answers } = call.chat.drills;
    return {
      answered: await (pushToken === ''
        ? answers.answer(await authenticate(call))
        : answers.answerWith(pushToken)),
    };
  }),
];
