import type { Caller } from '../../../chat/context/types.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { callerProfile } from '../../../chat/people/account-lookup.js';
import { clearRange } from '../../../chat/store-access/clear-range.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import {
  contactAddress,
  contactLimits,
  type Contacts,
  type ContactsUpdate,
  type NewContactMethod,
} from '../../../model/content/contact-methods.js';
import type { ContactKind, DeliveryResult } from '../../../model/content/urgent-timeline.js';
import type { ServerLanguage } from '../../../model/i18n/server-messages.js';
import { day } from '../../../platform/time/durations.js';
import type { DevicePush } from '../../messaging/notifications/push/device-push.js';
import { codeAllowances, isPhone } from './budget-rules.js';
import {
  hasMoved,
  noContacts,
  readContacts,
  readPagingSettings,
  updateMethod,
  type Recipient,
} from './contact-rows.js';
import { resultOf } from './contact-sender.js';
import { codeWords, testWords } from './contact-texts.js';
import { phoneNumberOf } from './phone-number.js';
import type { ProviderHealth } from './provider-health.js';
import { contactReasons } from './reasons.js';
import { randomDigits } from './reply-codes.js';
import type { RungSenderDependencies } from './rung-sender.js';
import type { StoredProviders } from './stored-providers.js';
import { contactTables, type ContactsRecord, type StoredMethod } from './tables.js';

/** Milliseconds for which a verification code can be entered. */
const codeLifetime = 3_600_000;

type Dependencies = RungSenderDependencies & {
  readonly devicePush: DevicePush;
  readonly health: ProviderHealth;
  readonly storedProviders: StoredProviders;
};

/** What people do with their own contact methods. Methods that take an id throw CONTACT_NOT_FOUND, except `remove`. */
export class ContactMethods {
  constructor(private readonly dependencies: Dependencies) {}

  async get({ accountId }: Caller): Promise<Contacts> {
    const { context, providers, devicePush, health, storedProviders } = this.dependencies;
    await storedProviders.refresh();
    const { methods, withText, language } = await readContacts(context.store, accountId);
    const providerStates = await health.states();
    return {
      methods: methods.map((method) => {
        const { id, kind, address, delaySeconds, lastTest } = method;
        return {
          id,
          kind,
          address,
          delaySeconds,
          state: providers.kinds.includes(kind) ? this.stateOf(method) : 'unavailable',
          providerState: providerStates.get(kind) ?? 'notConfigured',
          ...(lastTest && !hasMoved(method, providers.ntfyUrl) && { lastTest }),
        };
      }),
      kinds: providers.kinds,
      withText,
      language,
      textAllowed: (await readPagingSettings(context.store)).withText,
      phoneNumber: providers.phoneNumber ?? '',
      ntfyUrl: providers.ntfyUrl ?? '',
      hasPush: (await devicePush.withDevice([accountId])).size > 0,
    };
  }

  /** Stores the method once its code has been sent. Returns its id. */
  async add(caller: Caller, wish: NewContactMethod): Promise<string> {
    const { context, devicePush } = this.dependencies;
    const { accountId } = caller;
    const { kind, delaySeconds = 0 } = wish;
    await this.requireKind(kind);
    requireDelay(delaySeconds);
    const address = this.addressOf(wish);
    const isSame = (one: StoredMethod): boolean => one.kind === kind && one.address === address;
    const requireRoom = ({ methods }: ContactsRecord): void => {
      if (!methods.some(isSame) && methods.length >= contactLimits.methods)
        throw new ChatError(contactReasons.CONTACT_METHODS_TOO_MANY);
    };
    const before = await readContacts(context.store, accountId);
    requireRoom(before);
    const known = before.methods.find(isSame);
    if (known && known.state !== 'unverified') return known.id;
    const id = known?.id ?? Buffer.from(context.random(4)).toString('hex');
    const method = {
      id,
      kind,
      address,
      delaySeconds,
      state: 'unverified',
      code: null,
      lastTest: null,
    } as const;
    const language = languageOf(wish.language) ?? before.language;
    const code = await this.sendNewCode({ accountId, method, language, withText: false });
    // Somebody who hides the text in their push notifications wouldn't want it in an SMS.
    const hidesText =
      before === noContacts && (await devicePush.devices(accountId)).some((one) => !one.withText);
    let verified: StoredMethod | undefined;
    await this.change(caller, (contacts) => {
      // A retry may have overtaken this request.
      verified = contacts.methods.find((one) => isSame(one) && one.state !== 'unverified');
      if (verified) return contacts;
      requireRoom(contacts);
      const methods = [...contacts.methods.filter((one) => !isSame(one)), { ...method, code }];
      return { methods, language, withText: contacts.withText && !hidesText };
    });
    return verified?.id ?? id;
  }

  /** Does nothing for a verified method. */
  async sendCode({ accountId }: Caller, id: string): Promise<void> {
    const to = await this.recipient(accountId, id);
    if (this.stateOf(to.method) !== 'unverified') return;
    const code = await this.sendNewCode(to);
    await updateMethod(this.dependencies.context.store, accountId, id, (method) =>
      this.stateOf(method) === 'unverified' ? { code, lastTest: null } : undefined,
    );
  }

  /** Throws CONTACT_CODE_WRONG. */
  async verify({ accountId }: Caller, id: string, typed: string): Promise<void> {
    const { store, now } = this.dependencies.context;
    const after = await updateMethod(store, accountId, id, ({ code }) => {
      if (!code || code.tries >= contactLimits.codeTries || Math.abs(now() - code.time) >= codeLifetime)
        return undefined;
      const isRight = code.digits === typed.replace(/\D/g, '');
      if (!isRight) return { code: { ...code, tries: code.tries + 1 } };
      const { server } = code;
      return { state: 'ready', code: null, lastTest: null, ...(server !== undefined && { server }) };
    });
    if (this.stateOf(methodIn(after ?? (await readContacts(store, accountId)), id)) === 'unverified')
      throw new ChatError(contactReasons.CONTACT_CODE_WRONG);
  }

  async update(caller: Caller, { delays = [], withText, language }: ContactsUpdate): Promise<void> {
    for (const { delaySeconds } of delays) requireDelay(delaySeconds);
    const wanted = new Map(delays.map(({ id, delaySeconds }) => [id, delaySeconds]));
    await this.change(caller, (contacts) => {
      for (const id of wanted.keys()) methodIn(contacts, id);
      return {
        methods: contacts.methods.map((one) => ({
          ...one,
          delaySeconds: wanted.get(one.id) ?? one.delaySeconds,
        })),
        withText: withText ?? contacts.withText,
        language: languageOf(language) ?? contacts.language,
      };
    });
  }

  /** The result is the method's `lastTest`. Throws CONTACT_UNVERIFIED or CONTACT_KIND_OFF. */
  async test({ accountId }: Caller, id: string): Promise<void> {
    const { context, providers, sender, budget, tokens } = this.dependencies;
    const to = await this.recipient(accountId, id);
    const { kind } = to.method;
    if (this.stateOf(to.method) === 'unverified') throw new ChatError(contactReasons.CONTACT_UNVERIFIED);
    const time = context.now();
    const store = async (result: DeliveryResult) =>
      updateMethod(context.store, accountId, id, () => ({ lastTest: { time, result, acknowledged: false } }));
    const tests = { owner: accountId, counter: 'test', most: contactLimits.tests, window: day };
    const isFull =
      'wait' in (await budget.spend(to, 'notice', await readPagingSettings(context.store), [tests]));
    // Before the send, because a callback can overtake the provider's response.
    await store(isFull ? 'limited' : 'accepted');
    if (isFull) return;
    const token = await tokens.issue({ page: '', accountId, methodId: id, send: time });
    const result = resultOf(await sender.send(to, { ...testWords(to, providers.callsBack(kind)), token }));
    if (result !== 'accepted') await store(result === 'failed' ? 'givenUp' : result);
  }

  /** Idempotent. */
  async remove({ accountId }: Caller, id: string): Promise<void> {
    const { context, sender } = this.dependencies;
    const state = await transact(context.store, async (tx) => {
      const row = await tx.readRow(contactTables.contacts.at(accountId));
      const method = row?.record.methods.find((one) => one.id === id);
      if (!row || !method) return undefined;
      tx.put(
        row,
        { ...row.record, methods: row.record.methods.filter((one) => one !== method) },
        { erase: true },
      );
      tx.useReserve();
      return method.state;
    });
    if (state === 'broken' || state === 'stopped')
      await afterCommit(async () => sender.withdrawNotice(accountId));
  }

  /** The people among these who have a method that should work now. Checks no permission. */
  async withMethod(accountIds: readonly string[]): Promise<ReadonlySet<string>> {
    const { context, providers, health } = this.dependencies;
    const places = providers.kinds.length > 0 ? accountIds.map((id) => contactTables.contacts.at(id)) : [];
    const rows = await read(context.store, places);
    if (!rows.some(Boolean)) return new Set();
    const providerStates = await health.states();
    const works = (method: StoredMethod): boolean =>
      this.stateOf(method) === 'ready' && providerStates.get(method.kind) === 'ready';
    return new Set(rows.flatMap((row) => (row?.record.methods.some(works) ? row.parts[0] : [])));
  }

  /** On the ntfy server that is in use now. */
  stateOf(method: StoredMethod): StoredMethod['state'] {
    return hasMoved(method, this.dependencies.providers.ntfyUrl) ? 'unverified' : method.state;
  }

  /** For an account that is being deleted. Idempotent. Its ladders end because no page waits for it. */
  async forget(accountId: string): Promise<void> {
    for (const table of [contactTables.contacts, contactTables.replyCode, contactTables.usage])
      await clearRange(this.dependencies.context.store, table.startingWith(accountId));
  }

  private async sendNewCode(to: Recipient): Promise<StoredMethod['code']> {
    const { context, providers, sender, budget, tokens } = this.dependencies;
    if ('wait' in (await budget.charge(codeAllowances(to.accountId, to.method))))
      throw new ChatError(contactReasons.CONTACT_CODES_TOO_MANY);
    // Without its code, no page reaches the method.
    await budget.ofProvider(to.method.kind).take('first');
    const [digits, time] = [randomDigits(context, 6), context.now()];
    const server = to.method.kind === 'ntfy' ? providers.ntfyUrl : undefined;
    // Twilio reports only later whether the code has arrived.
    const name = { page: '', accountId: to.accountId, methodId: to.method.id, send: time };
    const token = isPhone(to.method.kind) && { token: await tokens.issue(name) };
    const { status } = await sender.send(to, { ...codeWords(to, digits), ...token });
    if (status === 'bad-address') throw new ChatError(contactReasons.CONTACT_ADDRESS_REFUSED);
    if (status !== 'accepted') throw new ChatError(contactReasons.CONTACT_NOT_SENT);
    return { digits, time, tries: 0, ...(server !== undefined && { server }) };
  }

  private async change(
    { accountId }: Caller,
    change: (contacts: ContactsRecord) => ContactsRecord,
  ): Promise<void> {
    const { store } = this.dependencies.context;
    const place = contactTables.contacts.at(accountId);
    await transact(store, async (tx) => {
      await callerProfile(store, accountId);
      const after = change((await tx.readRow(place))?.record ?? noContacts);
      tx.put(place, { ...after, methods: after.methods.toSorted((a, b) => a.delaySeconds - b.delaySeconds) });
    });
  }

  private async recipient(accountId: string, id: string): Promise<Recipient> {
    const contacts = await readContacts(this.dependencies.context.store, accountId);
    const method = methodIn(contacts, id);
    await this.requireKind(method.kind);
    return { accountId, method, withText: contacts.withText, language: contacts.language };
  }

  private async requireKind(kind: ContactKind): Promise<void> {
    await this.dependencies.storedProviders.refresh();
    if (!this.dependencies.providers.kinds.includes(kind))
      throw new ChatError(contactReasons.CONTACT_KIND_OFF);
  }

  private addressOf({ kind, address: typed = '' }: NewContactMethod): string {
    if (kind === 'ntfy') {
      if (typed !== '') throw new ChatError(contactReasons.CONTACT_TOPIC_GIVEN);
      // Anybody who knows a topic can read it.
      return `holdfast-${Buffer.from(this.dependencies.context.random(16)).toString('hex')}`;
    }
    const address = kind === 'pushover' ? contactAddress(kind, typed) : phoneNumberOf(typed);
    if (address !== undefined) return address;
    throw new ChatError(
      contactReasons[kind === 'pushover' ? 'CONTACT_KEY_INVALID' : 'CONTACT_NUMBER_INVALID'],
    );
  }
}

function methodIn({ methods }: ContactsRecord, id: string): StoredMethod {
  const method = methods.find((one) => one.id === id);
  if (!method) throw new ChatError(contactReasons.CONTACT_NOT_FOUND);
  return method;
}

function requireDelay(seconds: number): void {
  if (!Number.isInteger(seconds) || seconds < 0 || seconds > contactLimits.maxDelaySeconds)
    throw new ChatError(contactReasons.CONTACT_DELAY_INVALID);
}

/** Undefined without a tag. */
function languageOf(tag = ''): ServerLanguage | undefined {
  return tag === '' ? undefined : /^de(?![a-z])/i.test(tag) ? 'de' : 'en';
}
