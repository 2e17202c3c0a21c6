/** The methods that people add and verify by themselves. */
export const contactKinds = ['ntfy', 'pushover', 'sms', 'voice'] as const;
export type ContactKind = (typeof contactKinds)[number];

export function isContactKind(method: string): method is ContactKind {
  return (contactKinds as readonly string[]).includes(method);
}

/** 'app': the person has an app open, which rings by itself. */
export const deliveryMethods = ['app', 'push', 'email', 'hook', ...contactKinds] as const;
export type DeliveryMethod = (typeof deliveryMethods)[number];

/** 'failed': it is tried again. 'accepted': by the push service, the mail server or the hook. Only append to this list. */
export const deliveryResults = [
  'failed',
  'givenUp',
  'refused',
  'quietHours',
  'noDevice',
  'noAddress',
  'noMailServer',
  'accepted',
  'queued',
  'limited',
  'notConfigured',
  'delivered',
  'noAnswer',
  'undelivered',
] as const;
export type DeliveryResult = (typeof deliveryResults)[number];

/**
 * What an attempt is for. 'owners': the fallback to the owners, after the last step. 'again': the message has opened again,
 * or somebody has come on call. It is also the stage of all `alertEvents`.
 */
export const attemptStages = ['send', 'repeat', 'step', 'owners', 'again'] as const;
export type AttemptStage = (typeof attemptStages)[number];

/** In the order in which they happen within an attempt. See `UrgentEventKind` in the API. Only append to this list. */
export const urgentEvents = [
  'stepBegun',
  'ownersPaged',
  'noRecipients',
  'reachedNobody',
  'ownersTold',
  'senderTold',
  'expiryTold',
] as const;
export type UrgentEventKind = (typeof urgentEvents)[number];

/** What people, the alert's source and timers have done with a message. */
export const alertEvents = [
  'acknowledged',
  'resolved',
  'snoozed',
  'escalated',
  'handedOver',
  'pagedAgain',
  'shiftBegun',
  'unresolvedTold',
  'roundBegun',
] as const;
export type AlertEventKind = (typeof alertEvents)[number];

/** An attempt is one round of notifications. */
export type AttemptLabel = {
  /** From 1. */
  readonly attempt: number;
  readonly stage: AttemptStage;
  /** From 1 if `stage` is 'step', otherwise 0. */
  readonly step: number;
};

/** `time` is in milliseconds since 1970. */
export type UrgentEvent = AttemptLabel & {
  readonly type: 'event';
  readonly time: number;
  readonly event: UrgentEventKind;
};

/** The first attempt with this recipient, method and result. Later ones only raise `count` and `lastTime`. */
export type UrgentDelivery = AttemptLabel & {
  readonly type: 'delivery';
  readonly time: number;
  /** Both are empty for a hook, and for a deleted account. */
  readonly accountId: string;
  readonly username: string;
  readonly hookId?: string;
  readonly method: DeliveryMethod;
  readonly result: DeliveryResult;
  readonly count: number;
  readonly lastTime: number;
};

/** `attempt` is the last one before the event. */
export type AlertEvent = AttemptLabel & {
  readonly type: 'action';
  readonly time: number;
  readonly event: AlertEventKind;
  /** A username, which is empty for a deleted account. Missing if Holdfast did it. */
  readonly by?: string;
  /** Usernames of the first people who got the message by a hand-over, or came on call. */
  readonly people: readonly string[];
  /** The team or schedule of a hand-over. Hidden from guests. */
  readonly team?: string;
  /** The end of a snooze. */
  readonly until?: number;
};

export type TimelineEntry = UrgentEvent | UrgentDelivery | AlertEvent;

/** Oldest first. Acknowledgements and the end are in `UrgentDetails`. */
export type UrgentTimeline = {
  readonly entries: readonly TimelineEntry[];
  /** The reader is neither the sender nor an owner of the channel, and sees only the events and their own deliveries. */
  readonly deliveriesWithheld: boolean;
};

/** `nextPageToken` is empty on the last page. */
export type UrgentTimelinePage = UrgentTimeline & { readonly nextPageToken: string };
