import type { Entry, Revision, Store } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import type { ServiceSettings } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import { optimistically } from '../store-access/optimistic.js';
import { read, readRow } from '../store-access/read-rows.js';
import { tryTransact } from '../store-access/transaction.js';
import { tables } from '../tables/tables.js';
import { serviceTables, type LogRecord, type SettingsRecord } from '../tables/service-tables.js';
import type { RowOf } from '../tables/table.js';
import { recentAuditEntries } from './recent-audit-entries.js';
import { staffReader } from './staff-reader.js';
import type { ServiceStore } from './service-store.js';
import type { Actor } from './staff.js';

type SettingsRow = RowOf<typeof tables.settings>;

/** Valid until an administrator changes them. */
export const defaultSettings: SettingsRecord = {
  registration: 'open',
  invitationDays: 30,
  invitationUses: 0,
  logDays: 365,
  secondFactor: 'optional',
  secondFactorTime: 0,
};

const ranges = {
  invitationDays: [1, 30],
  invitationUses: [0, 1_000_000],
  logDays: [1, 3_650],
} as const;

export function decodeSettings(entry: Entry | undefined): SettingsRecord {
  return entry ? serviceTables.settings.decode(entry.value) : defaultSettings;
}

export async function readSettings(store: Pick<Store, 'read'>): Promise<SettingsRecord> {
  return (await readRow(store, tables.settings.at()))?.record ?? defaultSettings;
}

/** Makes a service that has neither accounts nor settings one by invitation only. Idempotent. Throws StoreError. */
export async function requireInvitationsIfNew(store: Store): Promise<void> {
  const place = tables.settings.at();
  const [settings, marker, accounts] = await read(store, [
    place,
    tables.importMarker.at(),
    tables.account.range().first(1),
  ]);
  if (settings || marker || accounts.length > 0) return;
  await tryTransact(store, (tx) => {
    tx.check(place, undefined);
    tx.put(place, { ...defaultSettings, registration: 'invited' });
  });
}

/** Closes an open registration. Only for a store that nobody else writes to. Throws StoreError. */
export async function requireInvitations(store: Store): Promise<void> {
  const settings = await readSettings(store);
  if (settings.registration !== 'open') return;
  await tryTransact(store, (tx) => tx.put(tables.settings.at(), { ...settings, registration: 'invited' }));
}

/** The rule that a server shows. Where no request is local, the default means that everybody needs an invitation. */
export function shownRegistration(
  { registration }: ServiceSettings,
  { isPrivate = false }: { readonly isPrivate?: boolean },
): ServiceSettings['registration'] {
  return registration === 'local' && !isPrivate ? 'invited' : registration;
}

/**
 * Reads and changes the settings of the whole service.
 *
 * A change of any setting stores all of them, so a stored `open` may be only the default. It opens sign-up to everybody
 * if the audit log shows that somebody chose it, and means `local` otherwise.
 */
export class SettingsStore {
  /** Each choice writes the settings in the same commit, so the log is searched once for each revision. */
  private lookup: { readonly revision: Revision; readonly found: Promise<LogRecord | undefined> } | undefined;

  constructor(
    private readonly context: Pick<ChatContext, 'store'>,
    private readonly service: ServiceStore,
  ) {}

  async current(): Promise<ServiceSettings> {
    return this.view(await readRow(this.context.store, tables.settings.at()));
  }

  /** Throws ADMINISTRATORS_ONLY. */
  async get(actor: Actor): Promise<ServiceSettings> {
    return this.view(await readRow(staffReader(this.context.store, actor), tables.settings.at()));
  }

  /** The rule for one caller. `isLocal`: as in `RequestContext`. */
  async registrationFor(isLocal: boolean): Promise<SettingsRecord['registration']> {
    const row = await readRow(this.context.store, tables.settings.at());
    const { registration } = row?.record ?? defaultSettings;
    return registration !== 'open' || isLocal || (await this.openingEntry(row)) ? registration : 'invited';
  }

  /** The entry of the audit log that keeps sign-up open to everybody, if there is one. `row`: the stored settings. */
  async openingEntry(row: SettingsRow | undefined): Promise<LogRecord | undefined> {
    if (row?.record.registration !== 'open') return undefined;
    if (this.lookup?.revision !== row.revision)
      this.lookup = { revision: row.revision, found: findOpeningEntry(this.context.store) };
    try {
      return await this.lookup.found;
    } catch (error) {
      this.lookup = undefined;
      throw error;
    }
  }

  /** Changes the given settings. Throws ADMINISTRATORS_ONLY, SERVICE_OWNERS_ONLY or SETTING_INVALID. */
  async update(
    actor: Actor,
    given: {
      readonly [K in Exclude<keyof ServiceSettings, 'secondFactorTime'>]?: ServiceSettings[K] | undefined;
    },
  ): Promise<ServiceSettings> {
    for (const [name, [least, most]] of Object.entries(ranges)) {
      const value = given[name as keyof typeof ranges];
      if (value !== undefined && (value < least || value > most)) throw new ChatError('SETTING_INVALID');
    }
    // A client may send back all the settings that it has read.
    const chosen = given.registration === 'local' ? { ...given, registration: undefined } : given;
    return optimistically(async () => {
      const row = await readRow(this.context.store, tables.settings.at());
      const before = await this.view(row);
      return this.service.change({
        reads: [tables.settings.at()],
        apply: (tx, [stored]) => {
          tx.staff.requireAdministrator(actor);
          if (stored?.revision !== row?.revision) return undefined;
          const wanted = Object.entries(chosen).filter(
            ([name, value]) => value !== undefined && value !== before[name as keyof ServiceSettings],
          );
          const changes = Object.fromEntries(wanted) as Partial<SettingsRecord>;
          // It concerns everybody's way in, the owners' too.
          if (changes.secondFactor) tx.staff.requireOwner(actor);
          const after = {
            ...(row?.record ?? defaultSettings),
            ...changes,
            ...(changes.secondFactor && { secondFactorTime: tx.now }),
          };
          for (const [name, value] of wanted) {
            const old = String(before[name as keyof ServiceSettings]);
            tx.log(actor, { action: 'settings.change', subject: name, before: old, after: String(value) });
          }
          if (wanted.length > 0) tx.put(tables.settings.at(), after);
          return { ...after, registration: changes.registration ?? before.registration };
        },
      });
    });
  }

  private async view(row: SettingsRow | undefined): Promise<ServiceSettings> {
    const record = row?.record ?? defaultSettings;
    const isDefault = record.registration === 'open' && !(await this.openingEntry(row));
    return isDefault ? { ...record, registration: 'local' } : record;
  }
}

/** Only the newest change of the rule counts. */
async function findOpeningEntry(store: Store): Promise<LogRecord | undefined> {
  for await (const entry of recentAuditEntries(store, 0)) {
    if (entry.action === 'settings.change' && entry.subject === 'registration')
      return entry.after === 'open' ? entry : undefined;
  }
  return undefined;
}
