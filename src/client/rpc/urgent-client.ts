import { createClient } from '@connectrpc/connect';
import type { CallOptions, Client } from '@connectrpc/connect';
import { UrgentService } from '../../api/holdfast/v1/urgent_pb.js';
import type * as api from '../../api/holdfast/v1/urgent_pb.js';
import type {
  TimelineEntry,
  UrgentTimeline,
  UrgentTimelinePage,
} from '../../model/content/urgent-timeline.js';
import type {
  EscalationPolicy,
  UrgentDetails,
  UrgentPreview,
  UrgentRecipient,
  UrgentTarget,
} from '../../model/content/urgent.js';
import type { PendingUrgent } from '../../model/types.js';
import type { PolicyReach } from '../../model/policy-reach.js';
import { decodePolicyReach } from '../../wire/policy-reach.js';
import { decodeUrgent } from '../../wire/content.js';
import { decodeTimelineEntry } from '../../wire/urgent-timeline.js';
import { decodePolicy, encodePolicy, urgentReaches } from '../../wire/urgent.js';
import { ClientError } from '../client-error.js';
import { decodeTime } from '../codec/decode-time.js';
import { decodeMessage } from '../codec/decode.js';
import { requiredField } from '../codec/required-field.js';
import type { ExtensibleClient, Failover, RequestOptions } from '../transport/failover.js';
import type { Message } from '../types.js';

export { defaultPolicy, urgentLimits } from '../../model/content/urgent.js';
export { urgentTag } from '../../model/push-payload.js';
export type { PendingUrgent } from '../../model/types.js';
export { reachLists } from '../../model/policy-reach.js';
export type { HookState, PolicyReach, ReachList, StepReach } from '../../model/policy-reach.js';
export type {
  EscalationPolicy,
  EscalationStep,
  Urgent,
  UrgentDetails,
  UrgentInput,
  UrgentMode,
  UrgentPreview,
  UrgentReach,
  UrgentRecipient,
  UrgentSenders,
  UrgentState,
  UrgentTarget,
} from '../../model/content/urgent.js';
export type {
  AttemptStage,
  DeliveryMethod,
  DeliveryResult,
  TimelineEntry,
  UrgentDelivery,
  UrgentEvent,
  UrgentEventKind,
  UrgentTimeline,
  UrgentTimelinePage,
} from '../../model/content/urgent-timeline.js';

/**
 * Urgent messages, which are sent like others, with `content: { type: 'urgent', mode }` beside their text. All methods
 * are idempotent, and throw as those of `ChatClient`.
 */
export class UrgentClient {
  /** Private at run time too, because it contains the token. */
  readonly #failover: Failover;

  private constructor(failover: Failover) {
    this.#failover = failover;
  }

  static of(client: ExtensibleClient): UrgentClient {
    return client.extend((failover) => new UrgentClient(failover));
  }

  /** Returns the message with its new summary. */
  async acknowledge(target: UrgentTarget, options: RequestOptions = {}): Promise<Message> {
    const request = encodeTarget(target);
    const { message } = await this.repeat(
      (service, call) => service.acknowledgeMessage(request, call),
      options,
    );
    return decodeMessage(requiredField(message));
  }

  /** Stops the notifications. For the sender, and the group's owners and moderators. */
  async cancel(target: UrgentTarget, options: RequestOptions = {}): Promise<Message> {
    const request = encodeTarget(target);
    const { message } = await this.repeat((service, call) => service.cancelUrgent(request, call), options);
    return decodeMessage(requiredField(message));
  }

  async get(target: UrgentTarget, options: RequestOptions = {}): Promise<UrgentDetails> {
    const request = encodeTarget(target);
    const response = await this.repeat((service, call) => service.getUrgent(request, call), options);
    return {
      urgent: decodeUrgent(requiredField(response.urgent)),
      ...(response.nextStepTime && { nextStepTime: decodeTime(response.nextStepTime) }),
      recipients: response.recipients.map(decodeRecipient),
    };
  }

  /** One page of the attempts to notify people, oldest first. Empty if the server is too old to record them. */
  async listTimeline(
    target: UrgentTarget,
    pageToken = '',
    options: RequestOptions = {},
  ): Promise<UrgentTimelinePage> {
    const request = { ...encodeTarget(target), pageToken, pageSize: 200 };
    try {
      const page = await this.repeat((service, call) => service.listUrgentTimeline(request, call), options);
      const { nextPageToken, deliveriesWithheld } = page;
      const entries = page.entries.flatMap((entry) => decodeTimelineEntry(entry) ?? []);
      return { entries, nextPageToken, deliveriesWithheld };
    } catch (error) {
      if (!(error instanceof ClientError && ['METHOD_UNKNOWN', 'UNIMPLEMENTED'].includes(error.reason)))
        throw error;
      return { entries: [], nextPageToken: '', deliveriesWithheld: false };
    }
  }

  /** All pages of `listTimeline`. New deliveries cause no event, so read it again while the message is open. */
  async timeline(target: UrgentTarget, options: RequestOptions = {}): Promise<UrgentTimeline> {
    const entries: TimelineEntry[] = [];
    for (let token = ''; ;) {
      const page = await this.listTimeline(target, token, options);
      entries.push(...page.entries);
      token = page.nextPageToken;
      if (token === '') return { entries, deliveriesWithheld: page.deliveriesWithheld };
    }
  }

  /** Whom an urgent message with this text would address in a group. */
  async preview(conversationId: string, text: string, options: RequestOptions = {}): Promise<UrgentPreview> {
    const request = { conversationId, text };
    const { recipients, count } = await this.repeat(
      (service, call) => service.previewUrgent(request, call),
      options,
    );
    return { people: recipients.map(({ accountId, username }) => ({ accountId, username })), count };
  }

  /** The messages that wait for the user's acknowledgement. */
  async listPending(options: RequestOptions = {}): Promise<readonly PendingUrgent[]> {
    const { pending } = await this.repeat((service, call) => service.listPendingUrgent({}, call), options);
    return pending.map(({ message, mayRing }) => ({
      message: decodeMessage(requiredField(message)),
      mayRing,
    }));
  }

  async getPolicy(conversationId: string, options: RequestOptions = {}): Promise<EscalationPolicy> {
    const request = { conversationId };
    const response = await this.repeat(
      (service, call) => service.getEscalationPolicy(request, call),
      options,
    );
    return decodePolicy(requiredField(response.policy));
  }

  /** For the group's owners. Messages that are open keep the steps with which they were sent. */
  async setPolicy(
    conversationId: string,
    policy: EscalationPolicy,
    options: RequestOptions = {},
  ): Promise<EscalationPolicy> {
    const request = { conversationId, policy: encodePolicy(policy) };
    const response = await this.repeat(
      (service, call) => service.setEscalationPolicy(request, call),
      options,
    );
    return decodePolicy(requiredField(response.policy));
  }

  /** Whom each step would notify now. For the group's owners. `policy`: an unsaved one. Default: the saved one. */
  async previewPolicy(
    conversationId: string,
    policy?: EscalationPolicy,
    options: RequestOptions = {},
  ): Promise<PolicyReach> {
    const request = { conversationId, ...(policy && { policy: encodePolicy(policy) }) };
    const response = await this.repeat(
      (service, call) => service.previewEscalationPolicy(request, call),
      options,
    );
    return decodePolicyReach(requiredField(response.reach));
  }

  private async repeat<T>(
    request: (service: Client<typeof UrgentService>, call: CallOptions) => Promise<T>,
    options: RequestOptions,
  ): Promise<T> {
    return this.#failover.repeat(
      ({ transport }, call) => request(createClient(UrgentService, transport), call),
      options,
    );
  }
}

function encodeTarget({ conversationId, seq }: UrgentTarget) {
  return { conversationId, seq: BigInt(seq) };
}

function decodeRecipient(recipient: api.UrgentRecipient): UrgentRecipient {
  const { accountId, username, step, acknowledgeTime } = recipient;
  const reach = urgentReaches.nameOf(recipient.reach);
  return {
    accountId,
    username,
    step,
    ...(acknowledgeTime && { acknowledgeTime: decodeTime(acknowledgeTime) }),
    ...(recipient.asOwner && { asOwner: true }),
    ...(reach && { reach }),
  };
}
