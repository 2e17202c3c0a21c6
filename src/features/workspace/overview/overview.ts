import type { Core } from '../../../chat/chat-host.js';
import type { Time } from '../../../chat/context/types.js';
import { requireAdministrator } from '../../../chat/service/staff-reader.js';
import type { Actor } from '../../../chat/service/staff.js';
import { readRowPages } from '../../../chat/store-access/read-rows.js';
import type { LastBackup } from '../admin/last-backup.js';
import { readDrills } from '../../paging/drills/drill-rows.js';
import { drillTables } from '../../paging/drills/tables.js';
import type { Reachability } from '../../paging/escalation/reachability.js';
import { findUnreachable, type UnreachablePeople } from './unreachable-people.js';

/** Which ways of reporting an outage this server has in its configuration. */
export type OutageAlerts = { readonly alertWebhook: boolean; readonly heartbeat: boolean };

type DrillSummary = { readonly createTime: Time; readonly people: number; readonly answered: number };

export type OverviewFacts = OutageAlerts & {
  readonly manualBackupTime: Time | undefined;
  readonly lastDrill: DrillSummary | undefined;
  readonly unreachable: UnreachablePeople;
};

type Dependencies = Pick<Core, 'context'> & {
  readonly backups: LastBackup;
  readonly reachability: Reachability;
};

/** Collects the facts for the admin overview that are not in the cluster's status. Clients judge them. */
export class Overview {
  constructor(
    private readonly dependencies: Dependencies,
    private readonly outageAlerts: OutageAlerts = { alertWebhook: false, heartbeat: false },
  ) {}

  /** Throws ADMINISTRATORS_ONLY. */
  async get(actor: Actor): Promise<OverviewFacts> {
    const { context, backups, reachability } = this.dependencies;
    const staff = await requireAdministrator(context.store, actor);
    const unreachable = await findUnreachable(context.store, reachability, staff);
    const lastDrill = await this.lastDrill();
    // This read comes last because it checks the role again, which may have been taken away during the scan.
    const manualBackupTime = await backups.get(actor);
    return { ...this.outageAlerts, manualBackupTime, lastDrill, unreachable };
  }

  private async lastDrill(): Promise<DrillSummary | undefined> {
    const { store } = this.dependencies.context;
    const [drill] = await readDrills(store);
    if (!drill) return undefined;
    let [people, answered] = [0, 0];
    for await (const page of readRowPages(store, drillTables.result.range(drill.id), 1_000)) {
      people += page.length;
      answered += page.filter(({ record }) => record.answerTime !== null).length;
    }
    return { createTime: drill.createTime, people, answered };
  }
}
