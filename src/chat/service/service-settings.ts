import type { Entry, Store } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import type { ServiceSettings } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import { read, readRow } from '../store-access/read-rows.js';
import { tryTransact } from '../store-access/transaction.js';
import { tables } from '../tables/tables.js';
import { serviceTables } from '../tables/service-tables.js';
import { staffReader } from './staff-reader.js';
import type { ServiceStore } from './service-store.js';
import type { Actor } from './staff.js';

/** Valid until an administrator changes them. They match the behaviour of earlier versions. */
export const defaultSettings: ServiceSettings = {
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

export function decodeSettings(entry: Entry | undefined): ServiceSettings {
  return entry ? serviceTables.settings.decode(entry.value) : defaultSettings;
}

export async function readSettings(store: Pick<Store, 'read'>): Promise<ServiceSettings> {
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

/** Reads and changes the settings of the whole service. */
export class SettingsStore {
  constructor(
    private readonly context: Pick<ChatContext, 'store'>,
    private readonly service: ServiceStore,
  ) {}

  async current(): Promise<ServiceSettings> {
    return readSettings(this.context.store);
  }

  /** Throws ADMINISTRATORS_ONLY. */
  async get(actor: Actor): Promise<ServiceSettings> {
    return readSettings(staffReader(this.context.store, actor));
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
    return this.service.change({
      reads: [tables.settings.at()],
      apply: (tx, [stored]) => {
        tx.staff.requireAdministrator(actor);
        const before = stored?.record ?? defaultSettings;
        const wanted = Object.entries(given).filter(
          ([name, value]) => value !== undefined && value !== before[name as keyof ServiceSettings],
        );
        const changes = Object.fromEntries(wanted) as Partial<ServiceSettings>;
        // It concerns everybody's way in, the owners' too.
        if (changes.secondFactor) tx.staff.requireOwner(actor);
        const after = {
          ...before,
          ...changes,
          ...(changes.secondFactor && { secondFactorTime: tx.now }),
        };
        for (const [name, value] of wanted) {
          const old = String(before[name as keyof ServiceSettings]);
          tx.log(actor, { action: 'settings.change', subject: name, before: old, after: String(value) });
        }
        if (wanted.length > 0) tx.put(tables.settings.at(), after);
        return after;
      },
    });
  }
}
