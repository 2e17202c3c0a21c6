/** 'app': the person has an app open, which rings by itself. */
export const deliveryMethods = ['app', 'push', 'email', 'hook'] as const;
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
] as const;
export type DeliveryResult = (typeof deliveryResults)[number];

/** What an attempt is for. 'owners': the fallback to the owners, after the last step. */
export const attemptStages = ['send', 'repeat', 'step', 'owners'] as const;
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

export type TimelineEntry = UrgentEvent | UrgentDelivery;

/** Oldest first. Acknowledgements and the end are in `UrgentDetails`. */
export type UrgentTimeline = {
  readonly entries: readonly TimelineEntry[];
  /** The reader is neither the sender nor an owner of the channel, and sees only the events and their own deliveries. */
  readonly deliveriesWithheld: boolean;
};

/** `nextPageToken` is empty on the last page. */
export type UrgentTimelinePage = UrgentTimeline & { readonly nextPageToken: string };
