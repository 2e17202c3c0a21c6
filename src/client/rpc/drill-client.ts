import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { createClient } from '@connectrpc/connect';
import type { CallOptions as RpcOptions, Client } from '@connectrpc/connect';
import { DrillService } from '../../api/holdfast/v1/drill_pb.js';
import type * as api from '../../api/holdfast/v1/drill_pb.js';
import { deliveryMethods } from '../../model/content/urgent-timeline.js';
import { drillReaches } from '../../model/drill.js';
import type { DrillList, DrillResult, DrillSchedule, PendingDrill } from '../../model/drill.js';
import { methodNames, resultNames } from '../../wire/urgent-timeline.js';
import { decodeTime } from '../codec/decode-time.js';
import type { ExtensibleClient, Failover, RequestOptions } from '../transport/failover.js';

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

/** Drills. Only `pending`, `isPending` and `answer` are not for administrators alone. Methods throw as those of `ChatClient`. */
export class DrillClient {
  /** Private at run time too, because it contains the token. */
  readonly #calls: Failover;

  private constructor(calls: Failover) {
    this.#calls = calls;
  }

  static of(client: ExtensibleClient): DrillClient {
    return client.extend((calls) => new DrillClient(calls));
  }

  /** `to`: people and teams; empty: everybody. Returns the drill's id. */
  async start(
    to: readonly string[],
    { email = false, ...options }: RequestOptions & { readonly email?: boolean } = {},
  ): Promise<string> {
    const id = Array.from(crypto.getRandomValues(new Uint32Array(2)), (part) => part.toString(36)).join('');
    await this.repeat((service, call) => service.startDrill({ id, to: [...to], email }, call), options);
    return id;
  }

  /** Undefined removes the schedule. */
  async setSchedule(schedule: DrillSchedule | undefined, options: RequestOptions = {}): Promise<void> {
    const request = schedule
      ? {
          schedule: {
            ...schedule,
            to: [...schedule.to],
            email: schedule.email === true,
            nextTime: timestampFromMs(Math.round(schedule.nextTime)),
          },
        }
      : {};
    await this.repeat((service, call) => service.setDrillSchedule(request, call), options);
  }

  async list(options: RequestOptions = {}): Promise<DrillList> {
    const { drills, schedule } = await this.repeat((service, call) => service.listDrills({}, call), options);
    return {
      drills: drills.map(({ id, createTime }) => ({ id, createTime: decodeTime(createTime) })),
      schedule: schedule && {
        to: schedule.to,
        nextTime: decodeTime(schedule.nextTime),
        intervalDays: schedule.intervalDays,
        ...(schedule.email && { email: true }),
      },
    };
  }

  /** First those who have not answered, then the others from the fastest on. */
  async results(id: string, options: RequestOptions = {}): Promise<readonly DrillResult[]> {
    const all: DrillResult[] = [];
    const request = { id, pageToken: '' };
    do {
      const page = await this.repeat((service, call) => service.listDrillResults(request, call), options);
      all.push(...page.results.map(decodeResult));
      request.pageToken = page.nextPageToken;
    } while (request.pageToken !== '');
    return all.sort(
      (a, b) => (a.answerTime ?? 0) - (b.answerTime ?? 0) || a.username.localeCompare(b.username),
    );
  }

  async isPending(options: RequestOptions = {}): Promise<boolean> {
    return (await this.pending(options)) !== undefined;
  }

  /** The newest drill that waits for the user. From a 0.4 server, both of its numbers are 0. */
  async pending(options: RequestOptions = {}): Promise<PendingDrill | undefined> {
    const { pending, createTime, ringSeconds } = await this.repeat(
      (service, call) => service.getPendingDrill({}, call),
      options,
    );
    return pending ? { createTime: createTime ? decodeTime(createTime) : 0, ringSeconds } : undefined;
  }

  /** Also renews the login. Returns whether a drill is open for the user. */
  async answer(options: RequestOptions = {}): Promise<boolean> {
    return (await this.repeat((service, call) => service.answerDrill({}, call), options)).answered;
  }

  private async repeat<T>(
    call: (service: Client<typeof DrillService>, options: RpcOptions) => Promise<T>,
    rules: RequestOptions,
  ): Promise<T> {
    return this.#calls.repeat(
      ({ transport }, options) => call(createClient(DrillService, transport), options),
      rules,
    );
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
  return { username, reach, answerTime: answerTime ? decodeTime(answerTime) : null, deliveries };
}
