import { MessageService } from '../../api/holdfast/v1/message_pb.js';
import { decodeMember } from '../codec/decode-group.js';
import { pick } from '../codec/pick.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import type { MessageName, Readers } from '../types.js';
import { ServiceClient } from './service-client.js';

const rpc = MessageService.method;

/**
 * The API's method that tells who has read a message. It throws the same errors as the methods of
 * `ChatClient`.
 */
export class ReadReceiptClient extends ServiceClient {
  static of(client: ExtensibleClient): ReadReceiptClient {
    return client.extend((failover) => new ReadReceiptClient(failover));
  }

  async list(message: MessageName, options: RequestOptions = {}): Promise<Readers> {
    const reply = await this.repeat(rpc.listReaders, message, options);
    return { members: reply.members.map(decodeMember), ...pick(reply, 'count', 'readSeq', 'withheld') };
  }
}
