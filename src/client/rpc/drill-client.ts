import { DrillService } from '../../api/holdfast/v1/drill_pb.js';
import type * as api from '../../api/holdfast/v1/drill_pb.js';
import { deliveryMethods } from '../../model/content/urgent-timeline.js';
import {
  drillReaches,
  keyReadinesses,
  type DrillList,
  type DrillResult,
  type DrillSchedule,
  type PendingDrill,
} from '../../model/drill.js';
import { methodNames, resultNames } from '../../wire/urgent-timeline.js';
import { decodeTime } from '../codec/decode-time.js';
import { pick, pickIfSet } from '../codec/pick.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { allPages } from './all-pages.js';
import { ServiceClient } from './service-client.js';

export { secondsToAnswer } from '../../model/drill.js';
export { drillTag, isDrillTag } from '../../model/push-payload.js';
export type {
  Drill,
  DrillDelivery,
  DrillList,
  DrillResult,
  DrillSchedule,
  PendingDrill,
} from '../../model/drill.js';

const pushResults = {
  pushed: 'accepted',
  noDevice: 'noDevice',
  refused: 'refused',
  unreachable: 'givenUp',
  quiet: 'quietHours',
} as const;

const rpc = DrillService.method;

/** Drills. Only `pending`, `isPending` and `answer` are not for administrators alone. Methods throw as those of `ChatClient`. */
export class DrillClient extends ServiceClient {
  static of(client: ExtensibleClient): DrillClient {
    return client.extend((failover) => new DrillClient(failover));
  }

  /** `to`: people and teams; empty: everybody. Returns the drill's id. */
  async start(
    to: readonly string[],
    { email = false, ...options }: RequestOptions & { readonly email?: boolean } = {},
  ): Promise<string> {
    const id = Array.from(crypto.getRandomValues(new Uint32Array(2)), (part) => part.toString(36)).join('');
    await this.repeat(rpc.startDrill, { id, to, email }, options);
    return id;
  }

  /** Undefined removes the schedule. */
  async setSchedule(schedule: DrillSchedule | undefined, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.setDrillSchedule, { schedule }, options);
  }

  async list(options: RequestOptions = {}): Promise<DrillList> {
    const { drills, schedule } = await this.repeat(rpc.listDrills, {}, options);
    return {
      drills: drills.map((drill) => pick(drill, 'id', 'createTime')),
      schedule: schedule && {
        ...pick(schedule, 'to', 'nextTime', 'intervalDays'),
        ...pickIfSet(schedule, 'email'),
      },
    };
  }

  /** First those who have not answered, then the others from the fastest on. */
  async results(id: string, options: RequestOptions = {}): Promise<readonly DrillResult[]> {
    const all = await allPages(async ({ pageToken }) => {
      const { results, nextPageToken } = await this.repeat(rpc.listDrillResults, { id, pageToken }, options);
      return { items: results.map(decodeResult), nextPageToken };
    });
    return [...all].sort(
      (a, b) => (a.answerTime ?? 0) - (b.answerTime ?? 0) || a.username.localeCompare(b.username),
    );
  }

  async isPending(options: RequestOptions = {}): Promise<boolean> {
    return (await this.pending(options)) !== undefined;
  }

  /** The newest drill that waits for the user. */
  async pending(options: RequestOptions = {}): Promise<PendingDrill | undefined> {
    const reply = await this.repeat(rpc.getPendingDrill, {}, options);
    return reply.pending ? pick(reply, 'createTime', 'ringSeconds') : undefined;
  }

  /** Also renews the login. Returns whether a drill is open for the user. */
  async answer(options: RequestOptions = {}): Promise<boolean> {
    return (await this.repeat(rpc.answerDrill, {}, options)).answered;
  }
}

function decodeResult({ username, answerTime, ...given }: api.DrillResult): DrillResult {
  const reach = drillReaches.at(given.reach) ?? 'pending';
  const deliveries = given.deliveries.flatMap((one) => {
    const [method, result] = [methodNames.nameOf(one.method), resultNames.nameOf(one.result)];
    return method && result ? [{ method, result, count: one.count }] : [];
  });
  deliveries.sort((a, b) => deliveryMethods.indexOf(a.method) - deliveryMethods.indexOf(b.method));
  // Older and imported drills have only the summary.
  if (deliveries.length === 0 && reach !== 'pending')
    deliveries.push({ method: 'push', result: pushResults[reach], count: 1 });
  const encryption = [undefined, ...keyReadinesses].at(given.encryption);
  return {
    username,
    reach,
    answerTime: answerTime ? decodeTime(answerTime) : null,
    deliveries,
    ...(encryption && { encryption }),
  };
}
