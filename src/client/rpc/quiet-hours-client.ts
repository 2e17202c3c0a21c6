import {
  QuietService,
  type QuietHours as ApiQuietHours,
  type QuietPeriod,
  type QuietWeek,
} from '../../api/holdfast/v1/quiet_pb.js';
import type { QuietHours, WeeklyHours } from '../../model/quiet/quiet-hours.js';
import { decodeTime } from '../codec/decode-time.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import type { Time } from '../types.js';
import { ServiceClient } from './service-client.js';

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
  /** Whether escalations pass them. */
  readonly escalations?: boolean;
  /** Own hours of a conversation; none: it is never quiet; undefined: the person's own apply again. */
  readonly conversation?: { readonly id: string; readonly hours: readonly WeeklyHours[] | undefined };
};

const rpc = QuietService.method;

/** The API's methods for quiet hours. They throw the same errors as the methods of `ChatClient`. */
export class QuietHoursClient extends ServiceClient {
  static of(client: ExtensibleClient): QuietHoursClient {
    return client.extend((failover) => new QuietHoursClient(failover));
  }

  async get(options: RequestOptions = {}): Promise<QuietHours> {
    return decodeQuiet((await this.repeat(rpc.getQuietHours, {}, options)).quietHours);
  }

  /** Returns the quiet hours after the change. Repeating it does no harm. */
  async update(wish: QuietHoursUpdate, options: RequestOptions = {}): Promise<QuietHours> {
    const { hours, until, end, addPeople, removePeople, conversation, ...others } = wish;
    const request = {
      ...others,
      week: encodeWeek(hours),
      quietUntil: until,
      endQuiet: end,
      addUsernames: addPeople,
      removeUsernames: removePeople,
      conversations: conversation && [
        { conversationId: conversation.id, week: encodeWeek(conversation.hours) },
      ],
    };
    return decodeQuiet((await this.repeat(rpc.updateQuietHours, request, options)).quietHours);
  }
}

function encodeWeek(hours: readonly WeeklyHours[] | undefined) {
  return (
    hours && { hours: hours.map(({ days, start, end }) => ({ days, startMinute: start, endMinute: end })) }
  );
}

function decodeQuiet(quiet: ApiQuietHours | undefined): QuietHours {
  const { timeZone = '', week, quietUntil, periods = [], people = [], words = [] } = quiet ?? {};
  return {
    timeZone,
    hours: decodeWeek(week),
    periods: periods.map(decodePeriod),
    ...(quietUntil && { until: decodeTime(quietUntil) }),
    people: people.map(({ accountId, username }) => ({ accountId, username })),
    words,
    mentions: quiet?.mentions ?? false,
    ...(quiet?.urgent !== undefined && { urgent: quiet.urgent }),
    ...(quiet?.escalations === false && { escalations: false }),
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
