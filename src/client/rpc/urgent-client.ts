import { UrgentService } from '../../api/holdfast/v1/urgent_pb.js';
import * as api from '../../api/holdfast/v1/urgent_pb.js';
import type {
  AlertFilter,
  AlertHistoryPage,
  AlertStatistics,
  UnresolvedAlerts,
  UrgentAlert,
} from '../../model/alerts.js';
import type {
  TimelineEntry,
  UrgentTimeline,
  UrgentTimelinePage,
} from '../../model/content/urgent-timeline.js';
import type {
  EscalationPolicy,
  SharedPolicy,
  SharedPolicySettings,
  UrgentDetails,
  UrgentPreview,
  UrgentTarget,
} from '../../model/content/urgent.js';
import type { PendingUrgent } from '../../model/types.js';
import type { PolicyReach } from '../../model/policy-reach.js';
import { decodePlain, ifSet } from '../../wire/decode-plain.js';
import { decodePolicyReach } from '../../wire/policy-reach.js';
import { decodeUrgent } from '../../wire/content.js';
import { decodeTimelineEntry } from '../../wire/urgent-timeline.js';
import { decodePolicy, decodeSharedPolicy, encodeSharedPolicy } from '../../wire/urgent.js';
import { decodeRequiredMessage } from '../codec/decode.js';
import { pick } from '../codec/pick.js';
import { requiredField } from '../codec/required-field.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import type { Message } from '../types.js';
import { ServiceClient } from './service-client.js';

export type {
  AlertFilter,
  AlertHistoryPage,
  AlertStatistics,
  UnresolvedAlerts,
  UrgentAlert,
} from '../../model/alerts.js';
export { firstAcknowledgement } from '../../model/content/urgent-actions.js';
export type { UrgentAction } from '../../model/content/urgent-actions.js';
export { defaultPolicy, urgentLimits } from '../../model/content/urgent.js';
export { urgentTag } from '../../model/push-payload.js';
export type { PendingUrgent } from '../../model/types.js';
export { reachLists } from '../../model/policy-reach.js';
export type { HookState, PolicyReach, ReachList, StepReach } from '../../model/policy-reach.js';
export type {
  EscalationPolicy,
  EscalationRules,
  EscalationStep,
  SharedPolicy,
  SharedPolicySettings,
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
  AlertEvent,
  AlertEventKind,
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

const rpc = UrgentService.method;

/**
 * Urgent messages, which are sent like others, with `content: { type: 'urgent', mode }` beside their text. All methods
 * are idempotent, and throw as those of `ChatClient`.
 */
export class UrgentClient extends ServiceClient {
  static of(client: ExtensibleClient): UrgentClient {
    return client.extend((failover) => new UrgentClient(failover));
  }

  /**
   * Returns the message with its new summary. Pass the message that the user saw: if it has paged again since, this throws
   * URGENT_REOPENED and the new page keeps ringing. Without `content`, it acknowledges any page.
   */
  async acknowledge(
    target: UrgentTarget & Pick<Message, 'content'>,
    options: RequestOptions = {},
  ): Promise<Message> {
    const { conversationId, seq, content } = target;
    const openTime = content?.type === 'urgent' ? (content.openTime ?? 0) : undefined;
    const { message } = await this.repeat(rpc.acknowledgeMessage, { conversationId, seq, openTime }, options);
    return decodeRequiredMessage(message);
  }

  /** Stops the notifications. For the sender, and the group's owners and moderators. */
  async cancel(target: UrgentTarget, options: RequestOptions = {}): Promise<Message> {
    return decodeRequiredMessage((await this.repeat(rpc.cancelUrgent, target, options)).message);
  }

  /** For the sender, and for anyone who can acknowledge the message. So are `snooze`, `escalate` and `handOver`. */
  async resolve(target: UrgentTarget, options: RequestOptions = {}): Promise<Message> {
    return decodeRequiredMessage((await this.repeat(rpc.resolveUrgent, target, options)).message);
  }

  /** Stops the notifications. The message pages again after this time, unless it is resolved. */
  async snooze(target: UrgentTarget, seconds: number, options: RequestOptions = {}): Promise<Message> {
    const request = { ...this.newRequest(target), seconds };
    return decodeRequiredMessage((await this.repeat(rpc.snoozeUrgent, request, options)).message);
  }

  /** Begins the next step now, or else pages the group's owners. Each call is another escalation. */
  async escalate(target: UrgentTarget, options: RequestOptions = {}): Promise<Message> {
    const request = this.newRequest(target);
    return decodeRequiredMessage((await this.repeat(rpc.escalateUrgent, request, options)).message);
  }

  /** Pages a person, team or schedule in place of the current recipients. */
  async handOver(target: UrgentTarget, to: string, options: RequestOptions = {}): Promise<Message> {
    const request = { ...this.newRequest(target), to };
    return decodeRequiredMessage((await this.repeat(rpc.handOverUrgent, request, options)).message);
  }

  /** Without `conversationId`: in all of the user's channels. */
  async listUnresolved(conversationId = '', options: RequestOptions = {}): Promise<UnresolvedAlerts> {
    const { alerts, incomplete } = await this.repeat(rpc.listUnresolvedAlerts, { conversationId }, options);
    return { alerts: alerts.map(decodeAlert), incomplete };
  }

  /** One page. Use the same filter for the following pages. */
  async listHistory(
    request: AlertFilter & { readonly pageSize?: number; readonly pageToken?: string } = {},
    options: RequestOptions = {},
  ): Promise<AlertHistoryPage> {
    const { alerts, nextPageToken, statistics } = await this.repeat(rpc.listAlertHistory, request, options);
    return {
      items: alerts.map(decodeAlert),
      nextPageToken,
      ...(statistics && { statistics: decodeStatistics(statistics) }),
    };
  }

  async get(target: UrgentTarget, options: RequestOptions = {}): Promise<UrgentDetails> {
    return decodePlain(api.GetUrgentResponseSchema, await this.repeat(rpc.getUrgent, target, options), {
      urgent: (urgent) => decodeUrgent(requiredField(urgent)),
      recipients: { asOwner: ifSet, addedLater: ifSet },
    });
  }

  /** One page of the attempts to notify people, oldest first. */
  async listTimeline(
    target: UrgentTarget,
    pageToken = '',
    options: RequestOptions = {},
  ): Promise<UrgentTimelinePage> {
    const request = { ...target, pageToken, pageSize: 200 };
    const page = await this.repeat(rpc.listUrgentTimeline, request, options);
    const entries = page.entries.flatMap((entry) => decodeTimelineEntry(entry) ?? []);
    return { entries, ...pick(page, 'nextPageToken', 'deliveriesWithheld') };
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
    const { recipients, count } = await this.repeat(rpc.previewUrgent, { conversationId, text }, options);
    return { people: recipients.map((person) => pick(person, 'accountId', 'username')), count };
  }

  /** The messages that wait for the user's acknowledgement. */
  async listPending(options: RequestOptions = {}): Promise<readonly PendingUrgent[]> {
    const { pending } = await this.repeat(rpc.listPendingUrgent, {}, options);
    return pending.map(({ message, mayRing }) => ({
      message: decodeRequiredMessage(message),
      mayRing,
    }));
  }

  async getPolicy(conversationId: string, options: RequestOptions = {}): Promise<EscalationPolicy> {
    const response = await this.repeat(rpc.getEscalationPolicy, { conversationId }, options);
    return decodePolicy(requiredField(response.policy));
  }

  /** For the group's owners. Messages that are open keep the steps with which they were sent. */
  async setPolicy(
    conversationId: string,
    policy: EscalationPolicy,
    options: RequestOptions = {},
  ): Promise<EscalationPolicy> {
    // Servers of 0.6.0 need the flag.
    const request = { conversationId, policy, knowsNextIn: true };
    return decodePolicy(requiredField((await this.repeat(rpc.setEscalationPolicy, request, options)).policy));
  }

  /** Whom each step would notify now. For the group's owners. `policy`: an unsaved one. Default: the saved one. */
  async previewPolicy(
    conversationId: string,
    policy?: EscalationPolicy,
    options: RequestOptions = {},
  ): Promise<PolicyReach> {
    const request = { conversationId, policy };
    const response = await this.repeat(rpc.previewEscalationPolicy, request, options);
    return decodePolicyReach(requiredField(response.reach));
  }

  /** The policies that channels can share, ordered by name. Not for guests. */
  async listSharedPolicies(options: RequestOptions = {}): Promise<readonly SharedPolicy[]> {
    return (await this.repeat(rpc.listSharedPolicies, {}, options)).policies.map(decodeSharedPolicy);
  }

  /** `version`: the one that the edit is based on, or 0 to create the policy. Throws SHARED_POLICY_CHANGED for another. */
  async setSharedPolicy(
    settings: SharedPolicySettings,
    version: number,
    options: RequestOptions = {},
  ): Promise<SharedPolicy> {
    const request = { policy: encodeSharedPolicy({ ...settings, version, mayEdit: false }) };
    return decodeSharedPolicy(
      requiredField((await this.repeat(rpc.setSharedPolicy, request, options)).policy),
    );
  }

  /** Throws SHARED_POLICY_IN_USE while a channel uses the policy. */
  async deleteSharedPolicy(name: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.deleteSharedPolicy, { name }, options);
  }

  private newRequest({
    conversationId,
    seq,
  }: UrgentTarget): UrgentTarget & { readonly clientRequestId: string } {
    return { conversationId, seq, clientRequestId: this.failover.parts.random.id() };
  }
}

function decodeAlert(alert: api.UrgentAlert): UrgentAlert {
  return decodePlain(api.UrgentAlertSchema, alert, {
    message: decodeRequiredMessage,
    holder: ifSet,
    replaced: ifSet,
  });
}

function decodeStatistics(statistics: api.AlertStatistics): AlertStatistics {
  return decodePlain(api.AlertStatisticsSchema, statistics);
}
