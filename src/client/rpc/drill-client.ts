import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { createClient } from '@connectrpc/connect';
import type { CallOptions as RpcOptions, Client } from '@connectrpc/connect';
import { DrillService } from '../../api/holdfast/v1/drill_pb.js';
import { drillReaches } from '../../model/drill.js';
import type { DrillList, DrillResult, DrillSchedule, PendingDrill } from '../../model/drill.js';
import { decodeTime } from '../codec/decode-time.js';
import type { ExtensibleClient, Failover, RequestOptions } from '../transport/failover.js';

export { secondsToAnswer } from '../../model/drill.js';
export type { Drill, DrillList, DrillResult, DrillSchedule, PendingDrill } from '../../model/drill.js';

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
  async start(to: readonly string[], options: RequestOptions = {}): Promise<string> {
    const id = Array.from(crypto.getRandomValues(new Uint32Array(2)), (part) => part.toString(36)).join('');
    await this.repeat((service, call) => service.startDrill({ id, to: [...to] }, call), options);
    return id;
  }

  /** Undefined removes the schedule. */
  async setSchedule(schedule: DrillSchedule | undefined, options: RequestOptions = {}): Promise<void> {
    const request = schedule
      ? {
          schedule: {
            ...schedule,
            to: [...schedule.to],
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
      },
    };
  }

  /** First those who have not answered, then the others from the fastest on. */
  async results(id: string, options: RequestOptions = {}): Promise<readonly DrillResult[]> {
    const all: DrillResult[] = [];
    const request = { id, pageToken: '' };
    do {
      const page = await this.repeat((service, call) => service.listDrillResults(request, call), options);
      for (const { username, reach, answerTime } of page.results)
        all.push({
          username,
          reach: drillReaches.at(reach) ?? 'pending',
          answerTime: answerTime ? decodeTime(answerTime) : null,
        });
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
