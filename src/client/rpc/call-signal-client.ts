import { CallService } from '../../api/holdfast/v1/call_pb.js';
import type { CallSettings, OwnCallSignal } from '../../model/calls.js';
import { pick } from '../codec/pick.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from './service-client.js';

export { maxSignalBytes, maxCallMembers } from '../../model/calls.js';
export type { CallSettings, CallSignal, OwnCallSignal } from '../../model/calls.js';

const rpc = CallService.method;

/**
 * The API's methods for voice and video calls. Signals of others arrive as events of the type `call`. They throw the same
 * errors as the methods of `ChatClient`.
 */
export class CallSignalClient extends ServiceClient {
  static of(client: ExtensibleClient): CallSignalClient {
    return client.extend((failover) => new CallSignalClient(failover));
  }

  async settings(options: RequestOptions = {}): Promise<CallSettings> {
    const { enabled, iceServers, relayOnly } = await this.repeat(rpc.getCallSettings, {}, options);
    const servers = iceServers.map((server) => pick(server, 'urls', 'username', 'credential'));
    return { enabled, iceServers: servers, relayOnly };
  }

  /** A signal can arrive twice, or not at all. */
  async send(signal: OwnCallSignal, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.signalCall, { signal }, options);
  }
}
