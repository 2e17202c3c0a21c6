import { OnCallReportService } from '../../../api/holdfast/v1/on_call_report_pb.js';
import { unary, type Routes } from '../../../rpc/route.js';
import { reader } from '../on-call/routes.js';
import { accountIdOf } from '../on-call/schedule-rights.js';
import type { OnCallReports } from './on-call-reports.js';

export const reportRoutes: Routes<{ readonly onCallReports: OnCallReports }> = [
  unary(OnCallReportService.method.getOnCallReport, 'long', reader, async (call, request, actor) => {
    return call.limits.list(accountIdOf(actor), async () =>
      call.chat.onCallReports.get(actor, request, call.signal),
    );
  }),
];
