import {
  ScheduledService,
  type ScheduledMessage as ApiScheduled,
} from '../../api/holdfast/v1/scheduled_pb.js';
import type { ScheduledChange, ScheduledMessage } from '../../model/scheduled.js';
import { encodeTarget } from '../codec/encode.js';
import { pick } from '../codec/pick.js';
import { requiredField } from '../codec/required-field.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import type { Target } from '../types.js';
import { ServiceClient } from './service-client.js';

export { maxScheduleDelay } from '../../model/scheduled.js';
export type { ScheduledChange, ScheduledMessage } from '../../model/scheduled.js';

/** `id`: 1 to 32 letters, digits, '-' and '_', new for each message. With the same one, a retry schedules it once. */
export type ScheduleRequest = Pick<ScheduledMessage, 'id' | 'text' | 'sendTime'> &
  Partial<Pick<ScheduledMessage, 'replyTo' | 'threadSeq' | 'alsoToGroup' | 'title'>> & {
    readonly target: Target;
  };

const rpc = ScheduledService.method;

/**
 * The API's methods for messages that the servers send later. The event `scheduledChanged` tells of changes. They throw
 * the same errors as the methods of `ChatClient`.
 */
export class ScheduledClient extends ServiceClient {
  static of(client: ExtensibleClient): ScheduledClient {
    return client.extend((failover) => new ScheduledClient(failover));
  }

  async schedule(request: ScheduleRequest, options: RequestOptions = {}): Promise<ScheduledMessage> {
    const query = { ...request, target: encodeTarget(request.target), replyToSeq: request.replyTo };
    return decode(requiredField((await this.repeat(rpc.scheduleMessage, query, options)).message));
  }

  async update(id: string, change: ScheduledChange, options: RequestOptions = {}): Promise<ScheduledMessage> {
    const { text, sendTime } = change;
    const query = { id, text, ...(sendTime === 'now' ? { now: true } : { sendTime }) };
    return decode(requiredField((await this.repeat(rpc.updateScheduled, query, options)).message));
  }

  /** False if there is no such message: it was sent, or cancelled before, perhaps by an attempt whose answer got lost. */
  async cancel(id: string, options: RequestOptions = {}): Promise<boolean> {
    return (await this.repeat(rpc.cancelScheduled, { id }, options)).cancelled;
  }

  /** The earliest first. */
  async list(options: RequestOptions = {}): Promise<readonly ScheduledMessage[]> {
    return (await this.repeat(rpc.listScheduled, {}, options)).messages.map(decode);
  }
}

function decode(message: ApiScheduled): ScheduledMessage {
  const { refusalReason: reason, refusalMessage } = message;
  return {
    ...pick(message, 'id', 'conversationId', 'username', 'text', 'alsoToGroup', 'title', 'sending'),
    ...pick(message, 'sendTime', 'threadSeq'),
    replyTo: Number(message.replyToSeq),
    ...(reason !== '' && { refusal: { reason, message: refusalMessage } }),
  };
}
