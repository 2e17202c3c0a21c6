import type {
  AlertEvent,
  AlertEventKind,
  DeliveryMethod,
  DeliveryResult,
  TimelineEntry,
  UrgentDelivery,
  UrgentEventKind,
} from '../../model/content/urgent-timeline.js';

export const withheldNote =
  "Only the sender and the channel's owners can see how other people were notified.";

const methods: Readonly<Record<DeliveryMethod, string>> = {
  app: 'open app',
  push: 'push',
  email: 'email',
  hook: 'hook',
  ntfy: 'ntfy',
  pushover: 'Pushover',
  sms: 'SMS',
  voice: 'call',
};

const results: Readonly<Record<DeliveryResult, string>> = {
  accepted: 'accepted',
  refused: 'rejected',
  failed: 'failed, retrying',
  givenUp: 'failed',
  quietHours: 'in quiet hours',
  noDevice: 'no device',
  noAddress: 'no email address',
  noMailServer: 'no mail server',
  queued: 'waiting to be sent',
  limited: 'limit reached',
  notConfigured: 'provider not configured',
  delivered: 'delivered',
  noAnswer: 'no answer',
  undelivered: 'not delivered',
};

const events: Readonly<Record<UrgentEventKind, string>> = {
  stepBegun: 'began',
  noRecipients: 'nobody in the channel to notify',
  reachedNobody: 'reached nobody',
  ownersPaged: "the channel's owners were paged",
  ownersTold: 'a notice was sent to the owners',
  senderTold: 'a notice was sent to the sender',
  expiryTold: 'expired unacknowledged, and a notice was sent',
};

const actions: Readonly<Record<AlertEventKind, string>> = {
  acknowledged: 'acknowledged',
  resolved: 'resolved',
  snoozed: 'snoozed',
  escalated: 'escalated',
  handedOver: 'handed over',
  pagedAgain: 'still unresolved, paged again',
  roundBegun: 'not acknowledged, the steps start again',
  shiftBegun: 'now on call:',
  unresolvedTold: "won't page again, and a notice was sent",
};

function actionText(
  { event, by, people, team, until }: AlertEvent,
  timeText: (time: number) => string,
): string {
  const names = people.join(', ') || '(deleted account)';
  return [
    actions[event],
    ...(event === 'handedOver' ? [team === undefined ? `to ${names}` : `to @${team} (${names})`] : []),
    ...(event === 'shiftBegun' ? [names] : []),
    ...(until === undefined ? [] : [`until ${timeText(until)}`]),
    ...(by === undefined ? [] : [`by ${by || '(deleted account)'}`]),
  ].join(' ');
}

export function deliveryText({ method, result }: Pick<UrgentDelivery, 'method' | 'result'>): string {
  return `${methods[method]}: ${method === 'app' ? 'rang' : results[result]}`;
}

/** An entry of an urgent message's timeline in English. Only `recipient` and the `what` of an action have names that people chose. */
export function timelineText(
  entry: TimelineEntry,
  timeText: (time: number) => string,
): { readonly stage: string; readonly what: string; readonly recipient?: string } {
  if (entry.type === 'action') return { stage: 'alert', what: actionText(entry, timeText) };
  const stage =
    entry.stage === 'step' ? `step ${entry.step}` : entry.stage === 'owners' ? 'fallback' : entry.stage;
  if (entry.type === 'event') return { stage, what: events[entry.event] };
  const { count, lastTime, hookId, username } = entry;
  const repeats = count > 1 ? ` (${count} times, last ${timeText(lastTime)})` : '';
  return {
    stage,
    what: `${deliveryText(entry)}${repeats}`,
    recipient: hookId ?? (username || '(deleted account)'),
  };
}
