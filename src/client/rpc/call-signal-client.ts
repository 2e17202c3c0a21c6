import { CallService } from '../../api/holdfast/v1/call_pb.js';
import type { CallSettings, OwnCallSignal, RingRequest } from '../../model/calls.js';
import { pick } from '../codec/pick.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from './service-client.js';

export { maxCallMembers, ringTag } from '../../model/calls.js';
export type { CallSettings, CallSignal, OwnCallSignal, RingRequest, RingState } from '../../model/calls.js';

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

  /** Notes in a channel call's message that the user takes part. `ended`: everyone has left. */
  async record(
    request: { readonly conversationId: string; readonly seq: number; readonly ended: boolean },
    options: RequestOptions = {},
  ): Promise<void> {
    await this.repeat(rpc.recordCall, request, options);
  }

  /** Starts or ends the push notification that rings a member into a channel's call. */
  async ring(request: RingRequest, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.ringMember, request, options);
  }
}
