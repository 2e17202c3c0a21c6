import type { Core } from '../../../chat/chat-host.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { staffReader } from '../../../chat/service/staff-reader.js';
import type { Actor } from '../../../chat/service/staff.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { read } from '../../../chat/store-access/read-rows.js';
import {
  accountSidPattern,
  isExposed,
  isProviderUrl,
  providerKinds,
  providerLoginOf,
  providerNames,
  senderPattern,
  trimProviderUrl,
  usualProviderUrls,
  type ProviderName,
  type ProviderSettings,
  type ProviderSetup,
} from '../../../model/content/provider-setup.js';
import type { Notices } from '../notices/notices.js';
import { noteServer, readAllRecipients } from './contact-rows.js';
import type { PagingProviders } from './paging-providers.js';
import { phoneNumberOf } from './phone-number.js';
import type { ProviderHealth } from './provider-health.js';
import { contactReasons } from './reasons.js';
import { placesOf, secretOf, type StoredProviders } from './stored-providers.js';
import { contactTables } from './tables.js';

/** Characters in each field. */
const maxField = 320;

type Dependencies = Pick<Core, 'context' | 'service'> & {
  readonly health: ProviderHealth;
  readonly notices: Notices;
  readonly providers: PagingProviders;
  readonly storedProviders: StoredProviders;
};

/** Reads and changes the stored providers. A provider can read and acknowledge pages, so only owners may choose it. */
export class ProviderStore {
  constructor(private readonly dependencies: Dependencies) {}

  /** Throws ADMINISTRATORS_ONLY. */
  async list(actor: Actor): Promise<ProviderSetup[]> {
    const rows = await read(staffReader(this.dependencies.context.store, actor), providerNames.map(placesOf));
    return providerNames.map((provider, i) => {
      const [setup, stored] = rows[i] ?? [];
      const secret = setup ? secretOf(setup.record, stored?.record) : '';
      return {
        provider,
        settings: setup && fieldsFor(provider, setup.record),
        inFile: this.isInFile(provider),
        hasSecret: Boolean(secret),
        secretMissing: secret === undefined,
      };
    });
  }

  /**
   * `typedSecret`: undefined keeps the stored one, unless the URL or the account changes. Throws SERVICE_OWNERS_ONLY,
   * a reason that names the wrong field.
   */
  async set(
    actor: Actor,
    provider: ProviderName,
    typed: ProviderSettings,
    typedSecret?: string,
  ): Promise<void> {
    const places = placesOf(provider);
    const outcome = { from: '', to: '' };
    await this.dependencies.service.change({
      reads: [...places, ...failuresOf(provider)],
      apply: (tx, [old, stored, ...failures]) => {
        tx.staff.requireOwner(actor);
        if (this.isInFile(provider)) throw new ChatError(contactReasons.PAGING_PROVIDER_IN_FILE);
        const settings = cleanSettings(provider, typed);
        if (provider === 'ntfy') Object.assign(outcome, { from: old?.record.url ?? '', to: settings.url });
        const login = providerLoginOf(settings);
        const kept = stored?.record.login === login ? stored.record.secret : '';
        const secret = cleanSecret(provider, settings, typedSecret ?? kept);
        const needsSecret = secret !== '';
        const [before, after] = [old ? describe(provider, old.record) : '', describe(provider, settings)];
        if (before === after && secret === kept && needsSecret === old?.record.needsSecret) return;
        // Nodes watch only this row, so it is also written for a new secret.
        tx.put(places[0], { ...settings, needsSecret });
        if (needsSecret) tx.put(places[1], { login, secret }, { erase: true });
        else if (stored) tx.delete(stored);
        // The failures say nothing about another server, account or secret.
        if (secret !== kept || !old || login !== providerLoginOf(old.record))
          for (const failure of failures) if (failure) tx.delete(failure);
        tx.log(actor, { action: 'paging-provider.change', subject: provider, before, after });
      },
    });
    const { from, to } = outcome;
    if (from !== to) await afterCommit(async () => this.tellSubscribers(from, to));
    await afterCommit(async () => {
      await this.dependencies.storedProviders.refresh();
      await this.dependencies.health.check(providerKinds[provider]);
    });
  }

  /** Idempotent. Throws SERVICE_OWNERS_ONLY. */
  async remove(actor: Actor, provider: ProviderName): Promise<void> {
    await this.dependencies.service.change({
      reads: placesOf(provider),
      apply: (tx, [old, stored]) => {
        tx.staff.requireOwner(actor);
        if (stored) tx.delete(stored);
        if (!old) return;
        tx.delete(old);
        const before = describe(provider, old.record);
        tx.log(actor, { action: 'paging-provider.remove', subject: provider, before });
      },
    });
    await afterCommit(async () => this.dependencies.storedProviders.refresh());
  }

  /** `from`: the server before, for the methods that don't name theirs; '' if it's unknown. */
  private async tellSubscribers(from: string, to: string): Promise<void> {
    const { context, notices } = this.dependencies;
    const subscribers = (await readAllRecipients(context.store)).filter(
      ({ method }) => method.kind === 'ntfy' && method.server !== to,
    );
    for (const { accountId, method } of subscribers) await noteServer(context.store, accountId, method, from);
    await notices.tell(
      subscribers.map(({ accountId }) => accountId),
      { kind: 'ntfy-moved', conversationId: '', id: String(context.now()), isPersonal: true },
    );
  }

  private isInFile(provider: ProviderName): boolean {
    return this.dependencies.providers.inFile?.includes(provider) ?? false;
  }
}

function failuresOf(provider: ProviderName) {
  return providerKinds[provider].map((kind) => contactTables.provider.at(kind));
}

/** Empties the fields that the provider doesn't use. */
function fieldsFor(provider: ProviderName, settings: ProviderSettings): ProviderSettings {
  const { url, account, sender, sms, voice } = settings;
  if (provider === 'twilio') return { url, account, sender, sms, voice };
  return { url, account: provider === 'ntfy' ? account : '', sender: '', sms: false, voice: false };
}

function cleanSettings(provider: ProviderName, typed: ProviderSettings): ProviderSettings {
  const given = typed.url.length > maxField ? undefined : trimProviderUrl(typed.url);
  const url = given === '' && provider !== 'ntfy' ? usualProviderUrls[provider] : given;
  if (url === undefined || /\p{C}/u.test(url) || !isProviderUrl(url))
    throw new ChatError(contactReasons.PAGING_URL_INVALID);
  const sender = phoneNumberOf(typed.sender) ?? '';
  const settings = fieldsFor(provider, { ...typed, url, account: typed.account.trim(), sender });
  if (provider === 'twilio') {
    if (!accountSidPattern.test(settings.account)) throw new ChatError(contactReasons.PAGING_SID_INVALID);
    if (!senderPattern.test(sender)) throw new ChatError(contactReasons.CONTACT_NUMBER_INVALID);
    if (!settings.sms && !settings.voice) throw new ChatError(contactReasons.PAGING_PROVIDER_INVALID);
  } else if (settings.account.length > maxField || /[\p{C}:]/u.test(settings.account))
    throw new ChatError(contactReasons.PAGING_LOGIN_INVALID);
  return settings;
}

function cleanSecret(provider: ProviderName, { url, account }: ProviderSettings, typed: string): string {
  const isPassword = provider === 'ntfy' && account !== '';
  // A token is pasted, often with a space, and has to fit into a header.
  const secret = isPassword ? typed : typed.trim();
  if (secret.length > maxField || (isPassword ? /\p{Cc}/u : /[^!-~]/).test(secret))
    throw new ChatError(contactReasons.PAGING_LOGIN_INVALID);
  if (secret === '' && (provider !== 'ntfy' || isPassword))
    throw new ChatError(contactReasons.PAGING_SECRET_NEEDED);
  if (secret !== '' && isExposed(url)) throw new ChatError(contactReasons.PAGING_HTTPS_NEEDED);
  return secret;
}

/** For the audit log. */
function describe(provider: ProviderName, settings: ProviderSettings): string {
  return Object.entries(fieldsFor(provider, settings))
    .flatMap(([name, value]) => (value ? `${name}=${String(value)}` : []))
    .join(' ');
}
