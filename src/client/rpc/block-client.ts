import { ConversationService } from '../../api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../api/holdfast/v1/message_pb.js';
import { PeopleService } from '../../api/holdfast/v1/people_pb.js';
import { decodeReports } from '../codec/decode-reports.js';
import { decodeMessage } from '../codec/decode.js';
import { pick } from '../codec/pick.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import type { BlockedPerson, MessageName, Page, PageRequest, ReportedMessage } from '../types.js';
import { ServiceClient } from './service-client.js';

const people = PeopleService.method;
const messages = MessageService.method;
const conversations = ConversationService.method;

/**
 * The API's methods for blocking people and reporting messages. All are idempotent. They throw the same
 * errors as the methods of `ChatClient`.
 */
export class BlockClient extends ServiceClient {
  static of(client: ExtensibleClient): BlockClient {
    return client.extend((failover) => new BlockClient(failover));
  }

  /** Hides new messages from this person, who is not told. */
  async block(username: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(people.block, { username }, options);
  }

  /** Messages that were sent during the block stay hidden. */
  async unblock(username: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(people.unblock, { username }, options);
  }

  /** The people whom the user blocks, ordered by username. */
  async list(request: PageRequest = {}, options: RequestOptions = {}): Promise<Page<BlockedPerson>> {
    const reply = await this.repeat(people.listBlocked, request, options);
    const items = reply.people.map((person) => pick(person, 'accountId', 'username', 'createTime'));
    return { items, nextPageToken: reply.nextPageToken };
  }

  /**
   * Reports a message to the service's administrators and, in a group, to its moderators. They see who has
   * reported it.
   */
  async report(
    request: MessageName & { readonly reason?: string },
    options: RequestOptions = {},
  ): Promise<void> {
    await this.repeat(messages.reportMessage, request, options);
  }

  /** For moderators: reported messages of a group, newest message first. */
  async listReports(
    request: PageRequest & { readonly conversationId: string },
    options: RequestOptions = {},
  ): Promise<Page<ReportedMessage>> {
    const reply = await this.repeat(conversations.listReports, request, options);
    const items = reply.reports.flatMap(({ message, reports }) =>
      message ? [{ message: decodeMessage(message), reports: decodeReports(reports) }] : [],
    );
    return { items, nextPageToken: reply.nextPageToken };
  }

  /** For moderators: closes the reports of a message, without deleting it. */
  async dismissReport(message: MessageName, options: RequestOptions = {}): Promise<void> {
    await this.repeat(conversations.dismissReport, message, options);
  }
}
