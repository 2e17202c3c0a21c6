import type { Core } from '../../../chat/chat-host.js';
import { maxServiceName } from '../../../model/limits.js';
import type { ServiceInfo, ServiceSetup, SetupChange } from '../../../model/service-setup.js';
import type { Store } from '../../../storage/kv/store.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { cleanLabel } from '../../../chat/people/profile-text.js';
import { staffReader } from '../../../chat/service/staff-reader.js';
import type { Actor } from '../../../chat/service/staff.js';
import { optimistically } from '../../../chat/store-access/optimistic.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { deleteIfUnchanged, tryTransact } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import { shownName } from './group-name.js';
import { adminReasons } from './reasons.js';
import { adminTables, initialSetup, type SetupRecord } from './tables.js';

/** Workspaces from before the Standard layout may have no setup. */
const noSetup: SetupRecord = { name: '', defaultLayout: 'bubbles', defaultGroups: [] };

/** Reads and changes the service's name, default layout and default groups, and the progress of its guided setup. */
export class SetupStore {
  constructor(private readonly parts: Pick<Core, 'context' | 'service' | 'admissions'>) {}

  /** Gives a workspace without accounts the Standard layout and a guided setup. Idempotent. Throws StoreError. */
  async initializeIfNew(): Promise<void> {
    const { store } = this.parts.context;
    const place = adminTables.setup.at();
    const [setup, marker, accounts] = await read(store, [
      place,
      tables.importMarker.at(),
      tables.account.range().first(1),
    ]);
    if (setup || marker || accounts.length > 0) return;
    const result = await tryTransact(store, (tx) => {
      tx.check(place, undefined);
      tx.put(place, initialSetup);
    });
    // An import writes its marker and then removes this row, so at least one of the two notices the other.
    if (result.ok && (await readRow(store, tables.importMarker.at())))
      await deleteIfUnchanged(store, { key: place.key, revision: result.revision });
  }

  /** For everybody. */
  async info(): Promise<ServiceInfo> {
    return infoOf((await readSetup(this.parts.context.store)).record);
  }

  /** Whether the workspace is new and has no accounts. For everybody. */
  async awaitsOwner(): Promise<boolean> {
    const [setup, accounts] = await read(this.parts.context.store, [
      adminTables.setup.at(),
      tables.account.range().first(1),
    ]);
    return setup?.record.completedSteps !== undefined && accounts.length === 0;
  }

  /** Throws ADMINISTRATORS_ONLY. */
  async get(actor: Actor): Promise<ServiceSetup> {
    return this.view((await readSetup(staffReader(this.parts.context.store, actor))).record);
  }

  /** Throws SERVICE_NAME_INVALID, or the errors of `GroupAdmissions.select`. */
  async update(actor: Actor, change: SetupChange): Promise<ServiceSetup> {
    const { store } = this.parts.context;
    const name = change.name === undefined ? undefined : cleanName(change.name);
    return optimistically(async () => {
      const { record: old, revision } = await readSetup(staffReader(store, actor));
      const kept = old.defaultGroups;
      const record: SetupRecord = {
        name: name ?? old.name,
        defaultLayout: change.defaultLayout ?? old.defaultLayout,
        defaultGroups: change.defaultGroups
          ? await this.parts.admissions.select(actor, change.defaultGroups, { kept })
          : kept,
        completedSteps: stepsAfter(old, change),
        allowsEncryption: old.allowsEncryption,
      };
      const [before, after] = await Promise.all([this.view(old), this.view(record)]);
      const changed = (['name', 'defaultLayout', 'defaultGroups'] as const).filter(
        (field) => JSON.stringify(old[field]) !== JSON.stringify(record[field]),
      );
      return this.parts.service.change({
        reads: [adminTables.setup.at()],
        apply: (tx, [current]) => {
          tx.staff.requireAdministrator(actor);
          if (current?.revision !== revision) return undefined;
          for (const subject of changed) {
            const values = { before: logged(before, subject), after: logged(after, subject) };
            tx.log(actor, { action: 'settings.change', subject, ...values });
          }
          if (changed.length > 0 || record.completedSteps !== old.completedSteps)
            tx.put(adminTables.setup.at(), record);
          return after;
        },
      });
    });
  }

  async allowsEncryption(): Promise<boolean> {
    return (await readSetup(this.parts.context.store)).record.allowsEncryption === true;
  }

  /** Throws ADMINISTRATORS_ONLY. */
  async allowEncryption(actor: Actor, isAllowed: boolean): Promise<void> {
    await this.parts.service.change({
      reads: [adminTables.setup.at()],
      apply: (tx, [stored]) => {
        tx.staff.requireAdministrator(actor);
        const old = stored?.record ?? noSetup;
        if ((old.allowsEncryption ?? false) === isAllowed) return;
        const values = { before: String(!isAllowed), after: String(isAllowed) };
        tx.log(actor, { action: 'settings.change', subject: 'encryption', ...values });
        tx.put(adminTables.setup.at(), { ...old, allowsEncryption: isAllowed || undefined });
      },
    });
  }

  private async view(record: SetupRecord): Promise<ServiceSetup> {
    const groups = await Promise.all(
      record.defaultGroups.map(async (admission) => {
        const found = await this.parts.admissions.inspect(admission);
        if (!found) return [];
        const { title, handle } = found.group;
        return [{ id: admission.groupId, title, handle, effective: found.effective }];
      }),
    );
    const { completedSteps } = record;
    return { ...infoOf(record), defaultGroups: groups.flat(), ...(completedSteps && { completedSteps }) };
  }
}

async function readSetup(store: Pick<Store, 'read'>) {
  const stored = await readRow(store, adminTables.setup.at());
  return { record: stored?.record ?? noSetup, revision: stored?.revision };
}

function infoOf({ name, defaultLayout }: SetupRecord): ServiceInfo {
  return { ...(name !== '' && { name }), defaultLayout };
}

/** Returns the same list if nothing changes. No change begins a guided setup. */
function stepsAfter({ completedSteps: steps }: SetupRecord, { completeStep, finishGuide }: SetupChange) {
  if (!steps || finishGuide) return undefined;
  return completeStep && !steps.includes(completeStep) ? [...steps, completeStep] : steps;
}

function cleanName(text: string): string {
  const name = text === '' ? '' : cleanLabel(text, maxServiceName);
  if (name === undefined) throw new ChatError(adminReasons.SERVICE_NAME_INVALID);
  return name;
}

function logged(setup: ServiceSetup, field: keyof ServiceInfo | 'defaultGroups'): string {
  return field === 'defaultGroups' ? setup.defaultGroups.map(shownName).join(', ') : (setup[field] ?? '');
}
