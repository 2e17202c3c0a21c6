import type { DeliveryMethod } from '../../../../model/content/urgent-timeline.js';
import { backOffDelay, type Schedule } from '../../../../platform/retry/back-off.js';
import { day, hour, minute } from '../../../../platform/time/durations.js';

/** When a failed delivery is tried again. Without a limit, it is retried for as long as its cause lasts. */
export type Retries = {
  readonly delays: Schedule;
  readonly most?: number;
  /** Milliseconds after the notification's time from which a failure is final. */
  readonly expiry?: number;
};

/** `quietHours`: the effect of the recipient's quiet hours on the delivery. */
export type MethodRule = Retries & { readonly quietHours: 'ignored' | 'skip' | 'delay' };

type Kind = {
  /** The lowest number goes first where sends have to queue. */
  readonly priority: number;
  /** 'page': it passes quiet hours and a push service's pause as an urgent message does. 'prompt': it only wakes a device. */
  readonly urgency: 'page' | 'prompt' | 'ordinary';
  readonly methods: Partial<Record<DeliveryMethod, MethodRule>>;
};

const page = {
  delays: [1_000, 2_000, 4_000, 8_000, 15_000, 30_000, minute, 2 * minute],
  most: 8,
  quietHours: 'skip',
} as const;
/** Slower, because each request uses a provider's quota. */
const phone = {
  delays: [2_000, 10_000, 30_000, minute, 2 * minute, 5 * minute],
  quietHours: 'delay',
} as const;
const notice = { delays: [1_000, 5_000, 15_000, 30_000, minute], most: 360, quietHours: 'delay' } as const;
const security = { delays: [5_000, minute, 10 * minute], expiry: day, quietHours: 'ignored' } as const;
const warning = { delays: [minute, 10 * minute, hour], quietHours: 'ignored' } as const;

function phones(rule: MethodRule) {
  return { ntfy: rule, pushover: rule, sms: rule, voice: rule };
}

/** All notifications of the outbox. The simulator has a story for each kind and method. */
export const notificationKinds = {
  /** An attempt of an urgent message. */
  page: { priority: 0, urgency: 'page', methods: { push: page, email: page, hook: page, ...phones(phone) } },
  /** A notice about a page that has gone wrong. */
  'urgent-notice': {
    priority: 1,
    urgency: 'page',
    methods: { push: notice, email: notice, ...phones({ ...phone, most: 12 }) },
  },
  /** A sign-in from a new device, a reset of encryption keys, or a changed password. */
  security: { priority: 2, urgency: 'prompt', methods: { push: security, email: security } },
  'password-reset': {
    priority: 2,
    urgency: 'ordinary',
    methods: { email: { delays: [5_000, minute, 5 * minute], most: 3, quietHours: 'ignored' } },
  },
  /** The person has chosen the time. */
  reminder: {
    priority: 3,
    urgency: 'prompt',
    methods: { push: { delays: [5_000, 15_000, minute], expiry: hour, quietHours: 'ignored' } },
  },
  notice: { priority: 3, urgency: 'ordinary', methods: { push: notice, email: notice } },
  drill: { priority: 4, urgency: 'page', methods: { push: page, email: page, ...phones(phone) } },
  /** Takes a page or a drill off a device. */
  withdrawal: { priority: 4, urgency: 'page', methods: { push: { ...page, quietHours: 'ignored' } } },
  /** An alert that paged the person is over. The device shows it without a sound. */
  recovery: {
    priority: 5,
    urgency: 'ordinary',
    methods: { push: { delays: [5_000, 15_000, minute], most: 5, quietHours: 'skip' } },
  },
  /** A session will soon expire. */
  'expiry-warning': {
    priority: 5,
    urgency: 'ordinary',
    methods: { push: { ...warning, quietHours: 'delay' }, email: warning },
  },
  invitation: {
    priority: 6,
    urgency: 'ordinary',
    methods: { email: { delays: { first: minute, longest: hour }, expiry: day, quietHours: 'ignored' } },
  },
} as const satisfies Record<string, Kind>;

export type NotificationKind = keyof typeof notificationKinds;

/** For an SMS or a call that the provider has accepted and then lost. Each is billed. */
export const afterLoss: Retries = { delays: [5_000, 30_000, 2 * minute, 5 * minute], most: 4 };

/** Milliseconds for which a provider can ask to wait. */
const maxRetryAfter = 5 * minute;

export function ruleOf(kind: NotificationKind, method: DeliveryMethod): MethodRule {
  const { methods }: Kind = notificationKinds[kind];
  const rule = methods[method];
  if (!rule) throw new TypeError(`the kind '${kind}' is not sent by ${method}`);
  return rule;
}

/**
 * Milliseconds from a failure to the next attempt; undefined: give up. `failures`: those before this one. `age`: of the
 * notification. `retryAfter`: milliseconds for which the provider asks to wait.
 */
export function retryDelay(
  { delays, most = Infinity, expiry = Infinity }: Retries,
  failures: number,
  { age = 0, retryAfter = 0 }: { readonly age?: number; readonly retryAfter?: number | undefined } = {},
): number | undefined {
  if (failures >= most || age >= expiry) return undefined;
  return Math.max(backOffDelay(failures, delays), Math.min(retryAfter, maxRetryAfter));
}
