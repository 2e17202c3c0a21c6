import type { ContactKind, DeliveryResult } from './urgent-timeline.js';

export const contactLimits = {
  /** Of one person. */
  methods: 6,
  maxDelaySeconds: 3_600,
  /** Wrong codes after which the right one no longer works. */
  codeTries: 5,
  /** Verification codes in a day: for one person, to one address, and by SMS or call in the whole workspace. */
  codesPerPerson: 10,
  codesPerAddress: 5,
  phoneCodesPerWorkspace: 200,
  /** Of one person in a day. */
  tests: 20,
} as const;

/** See `ContactState` in the API. */
export type ContactState = 'unverified' | 'ready' | 'broken' | 'stopped' | 'unavailable';

export type ContactTest = {
  readonly time: number;
  readonly result: DeliveryResult;
  readonly acknowledged: boolean;
};

export type ContactMethod = {
  readonly id: string;
  readonly kind: ContactKind;
  /** The ntfy topic, the Pushover user key, or the phone number in E.164 form. */
  readonly address: string;
  /** From the moment at which a page first addresses the person. */
  readonly delaySeconds: number;
  readonly state: ContactState;
  /** The method can be counted on only if its provider is ready too. */
  readonly providerState: ProviderState;
  readonly lastTest?: ContactTest;
};

/** A person's contact methods, with all that is needed to add one. */
export type Contacts = {
  /** The shortest delay comes first. */
  readonly methods: readonly ContactMethod[];
  /** The kinds whose providers are configured. */
  readonly kinds: readonly ContactKind[];
  /** Message text goes to providers only if both the person (`withText`) and the workspace allow it. */
  readonly withText: boolean;
  readonly textAllowed: boolean;
  readonly language: string;
  /** The number that texts and calls come from, and the ntfy server. Empty if there is none. */
  readonly phoneNumber: string;
  readonly ntfyUrl: string;
  /** One of the person's devices gets push notifications. */
  readonly hasPush: boolean;
};

export type NewContactMethod = {
  readonly kind: ContactKind;
  /** Not for ntfy, whose topic the server creates. */
  readonly address?: string | undefined;
  readonly delaySeconds?: number | undefined;
  /** A language tag. It applies to all of the person's methods. */
  readonly language?: string | undefined;
};

export type ContactsUpdate = {
  readonly delays?: readonly Pick<ContactMethod, 'id' | 'delaySeconds'>[] | undefined;
  readonly withText?: boolean | undefined;
  readonly language?: string | undefined;
};

/** The highest value of each limit. The lowest is 1. A burst is 15 minutes, and a day is the last 24 hours. */
export const maxPagingLimits = {
  smsBurst: 100,
  smsPerDay: 500,
  workspaceSmsPerDay: 100_000,
  callBurst: 100,
  callsPerDay: 500,
  workspaceCallsPerDay: 100_000,
} as const;

export type PagingLimit = keyof typeof maxPagingLimits;

/** `withText`: message text and the names of senders and channels may go to providers. */
export type PagingSettings = Readonly<Record<PagingLimit, number>> & { readonly withText: boolean };

export type PagingUpdate = { readonly [Name in keyof PagingSettings]?: PagingSettings[Name] | undefined };

export const defaultPagingSettings: PagingSettings = {
  withText: false,
  smsBurst: 10,
  smsPerDay: 100,
  workspaceSmsPerDay: 1_000,
  callBurst: 6,
  callsPerDay: 50,
  workspaceCallsPerDay: 500,
};

export const pagingSettingNames = Object.keys(defaultPagingSettings) as readonly (keyof PagingSettings)[];

/** See `ProviderState` in the API. */
export type ProviderState = 'notConfigured' | 'ready' | 'failing' | 'rejected' | 'limited';

export type ProviderStatus = {
  readonly kind: ContactKind;
  readonly state: ProviderState;
  /** Whether the provider can send acknowledgments to the workspace. Pushover's arrive either way. */
  readonly callsBack: boolean;
  /** People with a verified method of this kind. */
  readonly peopleCount: number;
  /** Texts or calls in the last 24 hours. */
  readonly sentCount: number;
  /** In English. It stays after the provider has recovered. */
  readonly lastError?: { readonly text: string; readonly time: number };
};

/** `isLow`: so little is left of the workspace's limit or the provider's quota that pages aren't repeated. */
export type WatchedProvider = ProviderStatus & { readonly isLow: boolean };

export type PagingStatus = {
  readonly settings: PagingSettings;
  readonly providers: readonly ProviderStatus[];
};

/** A phone number or a Pushover user key without its punctuation. Undefined if it can't be one. The server applies `phoneNumberOf`. */
export function contactAddress(kind: Exclude<ContactKind, 'ntfy'>, typed: string): string | undefined {
  if (kind === 'pushover') return /^[A-Za-z\d]{30}$/.exec(typed.trim())?.[0];
  // "+49 (0)30…" shows a digit that only national calls dial. Address books add invisible direction marks.
  const number = typed.replace('(0)', '').replace(/[\s().\p{Pd}\p{Cf}/]/gu, '');
  return /^\+[1-9]\d{6,14}$/.exec(number)?.[0];
}
