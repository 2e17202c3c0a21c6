import { OnCallReportService } from '../../api/holdfast/v1/on_call_report_pb.js';
import * as api from '../../api/holdfast/v1/on_call_report_pb.js';
import {
  defaultWorkingHours,
  emptySplit,
  type OnCallReport,
  type ReportLimits,
  type ReportRequest,
  type Split,
} from '../../model/content/on-call-report.js';
import { decodePlain } from '../../wire/decode-plain.js';
import { pick, pickIfSet } from '../codec/pick.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from '../rpc/service-client.js';

export type * from '../../model/content/on-call-report.js';

/** Milliseconds. A year of many schedules takes longer than an ordinary read. */
const deadline = 120_000;

/** Reports people's time on call and pages. Methods throw as those of `ChatClient`. */
export class OnCallReportClient extends ServiceClient {
  static of(client: ExtensibleClient): OnCallReportClient {
    return client.extend((failover) => new OnCallReportClient(failover));
  }

  /** Default: all schedules, for last month. */
  async get(request: ReportRequest = {}, options: RequestOptions = {}): Promise<OnCallReport> {
    const reply = await this.repeat(OnCallReportService.method.getOnCallReport, request, {
      ...options,
      deadline,
    });
    const { days, startMinute, endMinute } = reply.workingHours ?? defaultWorkingHours;
    return {
      ...pick(reply, 'schedule', 'firstDay', 'lastDay', 'timeZone'),
      workingHours: { days, startMinute, endMinute },
      ...pickIfSet(reply, 'cutoffTime'),
      rows: reply.rows.map((row) => ({
        ...pick(row, 'accountId', 'username', 'displayName', 'schedules'),
        seconds: decodeSplit(row.seconds),
        ...(row.pages && { pages: decodeSplit(row.pages) }),
      })),
      limits: decodeLimits(reply.limits),
    };
  }
}

function decodeSplit({ working, night, weekend }: Split = emptySplit): Split {
  return { working, night, weekend };
}

function decodeLimits(limits: api.ReportLimits | undefined): ReportLimits {
  return decodePlain(api.ReportLimitsSchema, limits);
}
