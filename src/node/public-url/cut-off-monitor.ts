import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Logger } from 'pino';
import { z } from 'zod';
import { replaceFile } from '../../platform/folder/replace-file.js';
import { Job, type JobObserver, type JobResult } from '../../platform/jobs/job.js';
import type { Config } from '../../config/config.js';
import type { WebServer } from '../../transport/http/web-server.js';
import type { Addresses } from '../../rpc/request-context.js';
import { ownRecords, unlistedAddresses } from './shared-name.js';

/** All in milliseconds. `refuseAfter` is longer than an election. */
const checkInterval = 250;
const refuseAfter = 3_000;
const saveInterval = 1_000;
const resolveInterval = 30_000;

const cacheSchema = z.object({
  webServers: z.array(z.url()).readonly(),
  records: z.array(z.string()).readonly(),
});
type Cache = z.infer<typeof cacheSchema>;

export type CutOffDependencies = {
  readonly config: Config;
  /** This node's data folder. */
  readonly folder: string;
  readonly web: Pick<WebServer, 'ready' | 'port'>;
  /** As far as the node's member has told them. */
  readonly addresses: () => Addresses;
  readonly logger: Logger;
  readonly observer: JobObserver;
};

/**
 * Leads visitors away from a node without a majority. Clients try the next A record only if the connection fails, so
 * a node that is one of several closes its web port. Others name the remaining nodes to the page. A node that restarts
 * while it is cut off can ask neither etcd nor, perhaps, DNS, so a file has their last responses.
 */
export class CutOffMonitor {
  private cache: Cache = { webServers: [], records: [] };
  private saved = this.cache;
  private jobs: readonly Job[] = [];
  private hasServed = false;
  private unreadyChecks = 0;
  private isRefusing = false;

  constructor(private readonly dependencies: CutOffDependencies) {}

  /** Until the node serves, they include those of its last run. */
  get addresses(): Addresses {
    const { addresses, config, web } = this.dependencies;
    const known = addresses();
    if (this.hasServed || web.ready || config.webAddresses.length > 0) return known;
    return { ...known, webServers: [...new Set([...known.webServers, ...this.cache.webServers])] };
  }

  /** `listening`: the IP address of the web port. Does nothing on a single server. */
  async start(listening: string): Promise<void> {
    const { config, logger, observer } = this.dependencies;
    if (!config.cluster) return;
    try {
      this.saved = cacheSchema.parse(JSON.parse(await readFile(this.path, 'utf8')));
      this.cache = this.saved;
    } catch {
      // It is written again once the node serves.
    }
    const job = (name: string, interval: number, problem: string, run: () => Promise<JobResult>): Job => {
      const onError = (error: unknown, failures: number): void => {
        if (failures === 1) logger.warn({ err: error }, problem);
      };
      return new Job({ name, observer, interval, rest: observer.rest, firstDelay: 0, run, onError });
    };
    this.jobs = [
      job('public_name', resolveInterval, 'the host name in "url" cannot be resolved', async () => {
        // With `dns`, a node that is cut off is in no answer, and its port still serves the web app.
        const records = config.dns ? [] : await ownRecords(config, listening);
        this.cache = { ...this.cache, records: records.toSorted() };
      }),
      job('address_cache', saveInterval, "could not save the nodes' addresses", async () => this.save()),
      job('web_port', checkInterval, 'could not reopen the web port', async () => this.check(listening)),
    ];
    for (const one of this.jobs) one.start();
  }

  async close(): Promise<void> {
    const [resolving, ...others] = this.jobs;
    // A look-up cannot be aborted.
    void resolving?.close();
    await Promise.all(others.map(async (job) => job.close()));
  }

  private get path(): string {
    return join(this.dependencies.folder, 'addresses.json');
  }

  private async save(): Promise<JobResult> {
    const { web, addresses } = this.dependencies;
    this.hasServed ||= web.ready;
    if (!this.hasServed) return 'skipped';
    const cache = { ...this.cache, webServers: addresses().webServers.filter((one) => URL.canParse(one)) };
    if (isDeepStrictEqual(cache, this.saved)) return;
    await replaceFile(this.path, JSON.stringify(cache));
    this.saved = cache;
  }

  private async check(listening: string): Promise<void> {
    const { config, web, logger } = this.dependencies;
    const { records } = this.cache;
    this.unreadyChecks = web.ready ? 0 : this.unreadyChecks + 1;
    const isCutOff = this.unreadyChecks * checkInterval > refuseAfter;
    const refuses = isCutOff && (config.refuseWhenCutOff ?? records.length > 0);
    if (refuses === this.isRefusing) return;
    if (refuses) {
      await web.port.pause(unlistedAddresses(listening, records));
      logger.warn(
        {},
        'the web port is closed until this node is ready, so that browsers connect to another node',
      );
    } else {
      await web.port.resume();
      logger.info({}, 'the web port is open again');
    }
    this.isRefusing = refuses;
  }
}
