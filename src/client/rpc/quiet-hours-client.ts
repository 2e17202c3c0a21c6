import { createClient } from '@connectrpc/connect';
import type { CallOptions as RpcOptions, Client } from '@connectrpc/connect';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { QuietService } from '../../api/holdfast/v1/quiet_pb.js';
import type { QuietHours as ApiQuietHours, QuietPeriod, QuietWeek } from '../../api/holdfast/v1/quiet_pb.js';
import type { QuietHours, WeeklyHours } from '../../model/quiet-hours.js';
import { decodeTime } from '../codec/decode-time.js';
import type { ExtensibleClient, Failover, RequestOptions, ServerRequest } from '../transport/failover.js';
import type { Time } from '../types.js';

/** What to change. What is missing stays as it is. */
export type QuietHoursUpdate = {
  /** IANA name. Needed with the first weekly hours. */
  readonly timeZone?: string;
  readonly hours?: readonly WeeklyHours[];
  /** Asks for quiet from now on. */
  readonly until?: Time;
  /** Ends the quiet hours that have begun. */
  readonly end?: boolean;
  /** Usernames. */
  readonly addPeople?: readonly string[];
  readonly removePeople?: readonly string[];
  readonly addWords?: readonly string[];
  readonly removeWords?: readonly string[];
  readonly mentions?: boolean;
  /** Whether urgent messages pass the quiet hours. */
  readonly urgent?: boolean;
  /** Own hours of a conversation; none: it is never quiet; undefined: the person's own apply again. */
  readonly conversation?: { readonly id: string; readonly hours: readonly WeeklyHours[] | undefined };
};

/** The API's methods for quiet hours. They throw the same errors as the methods of `ChatClient`. */
export class QuietHoursClient {
  /** Private at run time too, because it contains the token. */
  readonly #calls: Failover;

  private constructor(calls: Failover) {
    this.#calls = calls;
  }

  static of(client: ExtensibleClient): QuietHoursClient {
    return client.extend((calls) => new QuietHoursClient(calls));
  }

  async get(options: RequestOptions = {}): Promise<QuietHours> {
    const { quietHours } = await this.#calls.repeat(
      through((service, call) => service.getQuietHours({}, call)),
      options,
    );
    return decodeQuiet(quietHours);
  }

  /** Returns the quiet hours after the change. Repeating it does no harm. */
  async update(wish: QuietHoursUpdate, options: RequestOptions = {}): Promise<QuietHours> {
    const { timeZone = '', hours, until, end = false, mentions, conversation } = wish;
    const request = {
      ...{ timeZone, endQuiet: end },
      ...(hours && { week: encodeWeek(hours) }),
      ...(until !== undefined && { quietUntil: timestampFromMs(until) }),
      ...{ addUsernames: [...(wish.addPeople ?? [])], removeUsernames: [...(wish.removePeople ?? [])] },
      ...{ addWords: [...(wish.addWords ?? [])], removeWords: [...(wish.removeWords ?? [])] },
      ...(mentions !== undefined && { mentions }),
      ...(wish.urgent !== undefined && { urgent: wish.urgent }),
      conversations: conversation
        ? [
            {
              conversationId: conversation.id,
              ...(conversation.hours && { week: encodeWeek(conversation.hours) }),
            },
          ]
        : [],
    };
    const { quietHours } = await this.#calls.repeat(
      through((service, call) => service.updateQuietHours(request, call)),
      options,
    );
    return decodeQuiet(quietHours);
  }
}

function through<T>(
  call: (service: Client<typeof QuietService>, options: RpcOptions) => Promise<T>,
): ServerRequest<T> {
  return async ({ transport }, options) => call(createClient(QuietService, transport), options);
}

function encodeWeek(hours: readonly WeeklyHours[]) {
  return {
    hours: hours.map(({ days, start, end }) => ({ days: [...days], startMinute: start, endMinute: end })),
  };
}

function decodeQuiet(quiet: ApiQuietHours | undefined): QuietHours {
  const { timeZone = '', week, quietUntil, periods = [], people = [], words = [] } = quiet ?? {};
  return {
    ...{ timeZone, hours: decodeWeek(week), periods: periods.map(decodePeriod) },
    ...(quietUntil && { until: decodeTime(quietUntil) }),
    people: people.map(({ accountId, username }) => ({ accountId, username })),
    ...{ words, mentions: quiet?.mentions ?? false },
    ...(quiet?.urgent !== undefined && { urgent: quiet.urgent }),
    conversations: (quiet?.conversations ?? []).map((own) => ({
      conversationId: own.conversationId,
      hours: decodeWeek(own.week),
      periods: own.periods.map(decodePeriod),
    })),
  };
}

function decodeWeek(week: QuietWeek | undefined): readonly WeeklyHours[] {
  return (week?.hours ?? []).map(({ days, startMinute: start, endMinute: end }) => ({ days, start, end }));
}

function decodePeriod({ start, end }: QuietPeriod) {
  return { start: decodeTime(start), end: decodeTime(end) };
}
