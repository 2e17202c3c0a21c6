import type { Core } from '../../../chat/chat-host.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { requireAdministrator } from '../../../chat/service/staff-reader.js';
import type { Actor } from '../../../chat/service/staff.js';
import {
  defaultPagingSettings,
  maxPagingLimits,
  pagingSettingNames,
  type PagingStatus,
  type PagingUpdate,
} from '../../../model/content/contact-methods.js';
import type { ProviderHealth } from './provider-health.js';
import { contactReasons } from './reasons.js';
import type { StoredProviders } from './stored-providers.js';
import { contactTables } from './tables.js';

/** What admins see and change of paging. It shows no address. Both methods throw ADMINISTRATORS_ONLY. */
export class PagingAdmin {
  constructor(
    private readonly core: Pick<Core, 'context' | 'service'>,
    private readonly health: ProviderHealth,
    private readonly storedProviders: StoredProviders,
  ) {}

  async get(actor: Actor): Promise<PagingStatus> {
    await requireAdministrator(this.core.context.store, actor);
    await this.storedProviders.refresh();
    return this.health.status();
  }

  /** Throws PAGING_LIMIT_INVALID. */
  async update(actor: Actor, update: PagingUpdate): Promise<void> {
    const place = contactTables.settings.at();
    await this.core.service.change({
      reads: [place],
      apply: (tx, [stored]) => {
        tx.staff.requireAdministrator(actor);
        const before = stored?.record ?? defaultPagingSettings;
        let after = before;
        for (const name of pagingSettingNames) {
          const value = update[name];
          if (value === undefined || value === before[name]) continue;
          if (name !== 'withText' && !isBetween(Number(value), 1, maxPagingLimits[name]))
            throw new ChatError(contactReasons.PAGING_LIMIT_INVALID);
          after = { ...after, [name]: value };
          const values = { before: String(before[name]), after: String(value) };
          tx.log(actor, { action: 'paging.change', subject: name, ...values });
        }
        if (after !== before) tx.put(place, after);
      },
    });
  }
}

function isBetween(value: number, min: number, max: number): boolean {
  return Number.isInteger(value) && value >= min && value <= max;
}
