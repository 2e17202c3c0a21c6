import { existsSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createLogUpdate } from 'log-update';
import { makeFolder } from '../../platform/folder/make-folder.js';
import { errorMessage } from '../../platform/text/error-message.js';
import { ownerLinkText } from '../../platform/text/owner-link-text.js';
import { CertificateFolder, authorityDays } from '../certs/certificate-folder.js';
import type { MemberStatus } from '../etcd-supervisor/member-status.js';
import {
  PlanError,
  certificatesOf,
  configOf,
  raftCertificatesOf,
  webAddressOf,
  type ClusterPlan,
  type NodePlan,
} from './cluster-plan.js';
import { countFaults, faultsLine, renderPage, type NodeRow } from './cluster-table.js';
import { NodeProcess } from './node-process.js';
import { NodeView } from './node-view.js';

const interval = 1_000;
const grace = 10_000;

/** Why the cluster can't run, and what to do. */
export class ClusterError extends Error {
  override readonly name = 'ClusterError';
}

/** Runs all nodes of a cluster on this machine, and shows their state. */
export class ClusterLauncher {
  private readonly processes = new Map<string, NodeProcess>();
  private readonly views: ReadonlyMap<string, NodeView>;
  private readonly shown = new Map<string, string>();
  /** Processes whose failure was already reported. */
  private readonly told = new Set<NodeProcess>();
  private wasUp = false;
  private offered = false;

  constructor(
    private readonly plan: ClusterPlan,
    private readonly output: NodeJS.WriteStream,
    private readonly style: { readonly colours: boolean; readonly json: boolean },
  ) {
    this.views = new Map(plan.nodes.map((node) => [node.id, new NodeView(plan, node)]));
  }

  /**
   * Creates the folder and the files that the nodes need. Throws CertificateError, or PlanError if the folder
   * can't be used.
   */
  async prepare(): Promise<void> {
    const { folder, configPath } = this.plan;
    try {
      await makeFolder(folder);
      writeFileSync(configPath, `${JSON.stringify(configOf(this.plan), undefined, 2)}\n`);
    } catch (cause) {
      throw new PlanError(`--data: ${folder} cannot be written: ${errorMessage(cause)}`, { cause });
    }
    // Only the nodes see the certificates of the Raft ports, so these last as long as the authority.
    await provideCertificates(raftCertificatesOf(this.plan), authorityDays);
    if (this.plan.tls) await provideCertificates(certificatesOf(this.plan));
  }

  start(): void {
    for (const node of this.plan.nodes) this.startNode(node);
  }

  /** Starts a node that has ended. `number`: counted from 1. */
  restart(number: number): void {
    const node = this.plan.nodes[number - 1];
    if (node && this.processes.get(node.id)?.end !== undefined) this.startNode(node);
  }

  /**
   * Shows the nodes until the signal aborts: as a table on a terminal, otherwise one line for each change.
   * Throws ClusterError if so many nodes can't start that there will never be a majority.
   */
  async show(signal: AbortSignal): Promise<void> {
    const screen = createLogUpdate(this.output, { showCursor: true });
    const stopped = () => signal.aborted;
    while (!stopped()) {
      const rows = await Promise.all(this.plan.nodes.map(async (node) => this.look(node)));
      if (stopped()) break;
      this.requireHope(rows);
      if (this.drawn) {
        for (const line of this.newFailures()) screen.persist(line);
        screen(this.page(rows));
      } else this.tellChanges(rows);
      this.offerOwnership(screen);
      this.wasUp ||= countFaults(rows).majority;
      await sleep(interval, undefined, { signal }).catch(() => undefined);
    }
    if (this.drawn) screen.done();
  }

  async stop(): Promise<void> {
    await Promise.all([...this.processes.values()].map(async (node) => node.stop(grace)));
    await Promise.all([...this.views.values()].map(async (view) => view.close()));
  }

  private startNode(node: NodePlan): void {
    const offers = node === this.plan.nodes[0] && !this.offered;
    this.processes.set(node.id, NodeProcess.start(this.plan, node, { offers }));
  }

  /** Shows the link for the first owner once the first node has created it. */
  private offerOwnership(screen: ReturnType<typeof createLogUpdate>): void {
    const link = this.offered ? undefined : this.processes.get(this.plan.nodes[0]?.id ?? '')?.ownerLink;
    if (link === undefined) return;
    this.offered = true;
    const line = ownerLinkText(link);
    if (this.drawn) screen.persist(line);
    else this.tell(line, { owner_link: link });
  }

  /** Why nodes have ended unexpectedly, to be shown above the table. Returns each failure once. */
  private newFailures(): string[] {
    return [...this.processes].flatMap(([id, process]) => {
      const { failure } = process;
      if (failure === undefined || this.told.has(process)) return [];
      this.told.add(process);
      return [`${id}: ${failure}`];
    });
  }

  /** Nodes that were running once can be started again by hand. */
  private requireHope(rows: readonly NodeRow[]): void {
    const { max, majority } = countFaults(rows);
    if (majority || this.wasUp) return;
    const failures = [...this.processes].flatMap(([id, { failure }]) =>
      failure === undefined ? [] : [{ id, failure }],
    );
    if (failures.length <= max) return;
    const reasons = new Set(failures.map(({ failure }) => failure));
    const [reason = ''] = reasons;
    const each = failures.map(({ id, failure }) => `${id}: ${failure}`).join('\n  ');
    throw new ClusterError(
      reasons.size === 1
        ? `too few nodes could start to form a majority: ${reason}`
        : `too few nodes could start to form a majority:\n  ${each}`,
    );
  }

  private async look(node: NodePlan): Promise<NodeRow> {
    const end = this.processes.get(node.id)?.end;
    const status = end === undefined ? await this.views.get(node.id)?.look() : undefined;
    return {
      node,
      state: end ?? stateOf(status),
      healthy: status?.hasLeader ?? false,
      revision: status?.revision,
      bytes: status?.sizeBytes,
    };
  }

  private page(rows: readonly NodeRow[]): string {
    return renderPage(rows, this.plan, {
      colours: this.style.colours,
      columns: this.output.columns,
      ca: this.plan.tls ? certificatesOf(this.plan).ca : undefined,
    });
  }

  private tellChanges(rows: readonly NodeRow[]): void {
    for (const { node, state } of rows) {
      if (this.shown.get(node.id) === state) continue;
      this.shown.set(node.id, state);
      const [server, web] = [`localhost:${node.port}`, webAddressOf(this.plan, node)];
      const reason = this.processes.get(node.id)?.failure;
      const fields = { node_id: node.id, state, server_address: server, web_address: web, reason };
      const why = reason === undefined ? '' : `: ${reason}`;
      this.tell(`${node.id} ${state}, gRPC ${server}, web ${web}${why}`, fields);
    }
    const { now, max, majority } = countFaults(rows);
    const faults = faultsLine({ now, max, majority });
    if (this.shown.get('') === faults) return;
    this.shown.set('', faults);
    const fields = { majority, faults_tolerated_now: now, faults_tolerated_max: max };
    if (this.wasUp || majority) this.tell(faults, fields);
  }

  private tell(line: string, fields: object): void {
    this.output.write(`${this.style.json ? JSON.stringify(fields) : line}\n`);
  }

  /** Whether to draw a table repeatedly instead of printing a line for each change. */
  private get drawn(): boolean {
    // Some programs open a terminal without a size, which has no space for a table.
    return this.output.isTTY && this.output.columns > 0 && !this.style.json;
  }
}

async function provideCertificates({ ca }: { readonly ca: string }, days?: number): Promise<void> {
  if (!existsSync(ca)) await new CertificateFolder(dirname(ca)).init([['localhost']], days);
}

function stateOf(status: MemberStatus | undefined): string {
  if (!status) return 'not answering';
  if (!status.hasLeader) return 'no majority';
  if (status.learner) return 'learner';
  return status.leads ? 'leader' : 'follower';
}
