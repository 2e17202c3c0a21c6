import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { OnCallReportService } from '../../../api/holdfast/v1/on_call_report_pb.js';
import { unary } from '../../../rpc/route.js';
import type { Routes } from '../../../rpc/route.js';
import { reader } from '../on-call/routes.js';
import { accountIdOf } from '../on-call/schedule-rights.js';
import type { OnCallReports } from './on-call-reports.js';

export const reportRoutes: Routes<{ readonly onCallReports: OnCallReports }> = [
  unary(OnCallReportService.method.getOnCallReport, 'long', reader, async (call, request, actor) => {
    const { workingHours, cutoffTime, rows, limits, ...rest } = await call.limits.list(
      accountIdOf(actor),
      async () => call.chat.onCallReports.get(actor, request, call.signal),
    );
    return {
      ...rest,
      workingHours: { ...workingHours, days: [...workingHours.days] },
      ...(cutoffTime !== undefined && { cutoffTime: timestampFromMs(cutoffTime) }),
      rows: rows.map((row) => ({ ...row, schedules: [...row.schedules] })),
      limits: {
        channelCount: limits.channelCount,
        retention: limits.retention,
        ...(limits.pagesStartTime !== undefined && {
          pagesStartTime: timestampFromMs(limits.pagesStartTime),
        }),
        incompleteSchedules: [...limits.incompleteSchedules],
        outdatedZones: [...limits.outdatedZones],
      },
    };
  }),
];
