import type { Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../chat/tables/record.js';
import { fieldsOf } from '../../../chat/tables/stored-content.js';
import { defineTable } from '../../../chat/tables/table.js';
import type { ContactTest, PagingSettings } from '../../../model/content/contact-methods.js';
import type { ProviderName, ProviderSettings } from '../../../model/content/provider-setup.js';
import {
  attemptStages,
  contactKinds,
  deliveryResults,
  type AttemptLabel,
  type ContactKind,
  type DeliveryResult,
} from '../../../model/content/urgent-timeline.js';

const { text, number, time, flag, listOf, maybe, oneOf } = kinds;

export const storedStates = ['unverified', 'ready', 'broken', 'stopped'] as const;

export type StoredMethod = {
  readonly id: string;
  readonly kind: ContactKind;
  readonly address: string;
  readonly delaySeconds: number;
  readonly state: (typeof storedStates)[number];
  /** The ntfy server on which the person has subscribed. Can be missing: see `noteServer`. */
  readonly server?: string;
  /** The verification code, the number of wrong ones that were entered, and the ntfy server that it went to. */
  readonly code: {
    readonly digits: string;
    readonly time: Time;
    readonly tries: number;
    readonly server?: string;
  } | null;
  readonly lastTest: ContactTest | null;
};

/** How far one method has got with one page. */
export type Rung = {
  readonly methodId: string;
  readonly kind: ContactKind;
  readonly state: DeliveryResult | 'sending';
  /** Numbers the sends, so that a late report of an earlier one changes nothing. */
  readonly send: number;
  /** Of the latest send. */
  readonly time: Time;
  readonly attempt: number;
  /** Consecutive ones. */
  readonly failures: number;
  /** When the method is tried again; 0: never, or with the next attempt. */
  readonly nextTime: Time;
  /** The provider's name for the latest accepted send; '': none. It can contain the address. */
  readonly reference: string;
  /** The references of ntfy's other recent sends, also if their node has died. Each is a notification of its own. */
  readonly earlier: readonly string[];
};

export const pageSources = ['message', 'drill'] as const;

/** One person's way through their methods for one page. The label is that of the page's latest attempt. */
export type LadderRecord = AttemptLabel & {
  readonly source: (typeof pageSources)[number];
  readonly pageId: string;
  /** The person's number in the page's conversation. */
  readonly recipient: number;
  /** When the page first addressed the person. */
  readonly startTime: Time;
  /** Neither a push nor an open app has reached the person, so the first methods don't wait. */
  readonly isHurried: boolean;
  /** The page may count the person as reached, and must be told if that turns out to be wrong. */
  readonly isCounted: boolean;
  readonly rungs: readonly Rung[];
};

/** The latest failure of a provider. `failures`: consecutive ones, or 0 once a send has worked. */
export type ProviderRecord = RecordOf<typeof providerRecord>;
const providerRecord = defineRecord('state of a paging provider', {
  failures: number,
  isRejected: flag,
  cause: text,
  time,
});

/** `needsSecret`: it was saved with one, so a restore leaves it incomplete. */
export type SetupRecord = ProviderSettings & { readonly needsSecret: boolean };

/** `login`: what `providerLoginOf` returned for the settings that the secret was entered for. */
export type SecretRecord = RecordOf<typeof secretRecord>;
const secretRecord = defineRecord('secret of a paging provider', { login: text, secret: text });

/** Sends of the last day, as pairs of a time and a count. */
export type UsageRecord = RecordOf<typeof usageRecord>;
const usageRecord = defineRecord('count of sends', { slots: listOf(listOf(number)) });

function shaped<T>(fields: { readonly [K in keyof T]-?: (value: unknown) => value is T[K] }) {
  const checks = Object.entries<(value: unknown) => boolean>(fields);
  return (value: unknown): value is T => checks.every(([name, check]) => check(fieldsOf(value)[name]));
}

const optionalText = (value: unknown): value is string | undefined => value === undefined || text(value);

const isMethod = shaped<StoredMethod>({
  id: text,
  kind: oneOf(...contactKinds),
  address: text,
  delaySeconds: number,
  state: oneOf(...storedStates),
  server: optionalText,
  code: maybe(
    shaped<NonNullable<StoredMethod['code']>>({
      digits: text,
      time: number,
      tries: number,
      server: optionalText,
    }),
  ),
  lastTest: maybe(
    shaped<ContactTest>({ time: number, result: oneOf(...deliveryResults), acknowledged: flag }),
  ),
});

export type ContactsRecord = RecordOf<typeof contactsRecord>;
const contactsRecord = defineRecord('contact methods', {
  /** At most `contactLimits.methods`, the shortest delay first. */
  methods: listOf(isMethod),
  withText: flag,
  language: oneOf('en', 'de'),
});

const isRung = shaped<Rung>({
  methodId: text,
  kind: oneOf(...contactKinds),
  state: oneOf('sending', ...deliveryResults),
  send: number,
  time: number,
  attempt: number,
  failures: number,
  nextTime: number,
  reference: text,
  earlier: listOf(text),
});

export const contactTables = {
  /** Outside the users' partitions, because an incoming SMS must find its person. */
  contacts: defineTable({
    key: keyIn.service<[accountId: string]>('cm'),
    record: contactsRecord,
    changeEvent: { list: 'contacts', recipient: (accountId) => accountId, catchUp: false },
    accountExport: {
      position: 210,
      ownOnly: true,
      lines: ({ record }) =>
        record.methods.map(({ kind, address, delaySeconds, state }) => ({
          type: 'contact_method',
          kind,
          address,
          delay_seconds: delaySeconds,
          state,
        })),
    },
  }),
  settings: defineTable({
    key: keyIn.service('cms'),
    record: defineRecord<PagingSettings>('paging settings', {
      withText: flag,
      smsBurst: number,
      smsPerDay: number,
      workspaceSmsPerDay: number,
      callBurst: number,
      callsPerDay: number,
      workspaceCallsPerDay: number,
    }),
  }),
  /** `page`: see `pageKey`. After a restore, the page's next attempt starts all methods again. */
  ladder: defineTable({
    key: keyIn.service<[page: string, accountId: string]>('cml'),
    record: defineRecord<LadderRecord>('progress of contact methods', {
      source: oneOf(...pageSources),
      pageId: text,
      recipient: number,
      startTime: number,
      attempt: number,
      stage: oneOf(...attemptStages),
      step: number,
      isHurried: flag,
      isCounted: flag,
      rungs: listOf(isRung),
    }),
    backup: false,
  }),
  /** The page that a reply with this code acknowledges. */
  replyCode: defineTable({
    key: keyIn.service<[accountId: string, code: string]>('cmr'),
    record: defineRecord('reply code', { page: text, time }),
    backup: false,
  }),
  /** `owner`: an account's id, or `workspace`. */
  usage: defineTable({
    key: keyIn.service<[owner: string, counter: string]>('cmu'),
    record: usageRecord,
    backup: false,
  }),
  provider: defineTable({
    key: keyIn.service<[kind: ContactKind]>('cmp'),
    record: providerRecord,
    backup: false,
  }),
  providerSetup: defineTable({
    key: keyIn.service<[provider: ProviderName]>('cmv'),
    record: defineRecord<SetupRecord>('paging provider', {
      url: text,
      account: text,
      sender: text,
      sms: flag,
      voice: flag,
      needsSecret: flag,
    }),
  }),
  providerSecret: defineTable({
    key: keyIn.service<[provider: ProviderName]>('cmvs'),
    record: secretRecord,
    // It can spend the account's money, and sign acknowledgments.
    backup: false,
  }),
};
