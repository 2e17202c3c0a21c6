// A single server or five nodes with messages, files and a folder for backups.
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client, Metadata, credentials } from '@grpc/grpc-js';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import { eventually } from '../../harness/deadline.js';
import { noLimits } from '../../harness/no-limits.js';
import { heldMemory, processTree } from '../../harness/process-tree.js';
import { Server } from '../../harness/server.js';
import { backUpNow } from '../../src/operations/scheduled-backups/back-up-now.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { deliver, join as signUp, messageIn } from './api.js';
import { MeasuredCluster } from './cluster.js';
import { uploadFile } from './file-load.js';
import { stopProgram } from './node-program.js';
import { OldHistory } from './old-history.js';
import { measured } from './server.js';
import { turn } from './turn.js';

/** `bytes`: of the new files in the target. `memory`: the peak of the backup's process, without mapped files. */
export type MeasuredBackup = { readonly bytes: number; readonly memory: number; readonly seconds: number };

const messagesPerConversation = 10_000;
const fileBytes = 10_000_000;
/** 1 GB for a million messages. */
const fileBytesPerMessage = 1_000;
const timeout = 1_800_000;

export class BackedUpService {
  private readonly folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'));
  private readonly target = join(this.folder, 'backups');
  private readonly ids: string[] = [];
  private servers: readonly Server[] = [];
  private cluster: MeasuredCluster | undefined;
  private clients: readonly Client[] = [];
  private caller = new Metadata();
  private sent = 0;

  private constructor(private readonly messages: number) {}

  /** The target is empty when `use` begins. */
  static async with<T>(
    nodes: 1 | 5,
    messages: number,
    use: (service: BackedUpService) => Promise<T>,
  ): Promise<T> {
    process.stderr.write(`filling ${nodes} server(s) with ${messages} messages and files …\n`);
    const service = new BackedUpService(messages);
    try {
      await service.start(nodes);
      return await use(service);
    } finally {
      await service.close();
    }
  }

  /** Through each node, and to each conversation, in turn. */
  async send(): Promise<void> {
    const number = (this.sent += 1);
    await deliver(turn(this.clients, number), messageIn(turn(this.ids, number)), this.caller);
  }

  async sendMany(count: number): Promise<void> {
    const end = this.sent + count;
    const work = async (): Promise<void> => {
      while (this.sent < end) await this.send();
    };
    await Promise.all(Array.from({ length: 50 }, work));
  }

  async addOnePercent(): Promise<void> {
    await this.sendMany(this.messages / 100);
    await this.upload(this.messages / 100);
  }

  async backUp(): Promise<MeasuredBackup> {
    const { configPath, pid } = turn(this.servers, 0);
    const [before, began] = [filesIn(this.folder, 'backups'), performance.now()];
    let memory = 0;
    const timer = setInterval(() => (memory = Math.max(memory, ...processTree(pid).map(backupMemory))), 100);
    const request = {
      configPath,
      nodeId: this.cluster?.node(0).id,
      env: {},
      signal: AbortSignal.timeout(timeout),
    };
    await backUpNow(request).finally(() => clearInterval(timer));
    const seconds = (performance.now() - began) / 1_000;
    const added = [...filesIn(this.folder, 'backups')].filter(([version]) => !before.has(version));
    return { bytes: added.reduce((sum, [, size]) => sum + size, 0), memory, seconds };
  }

  emptyTarget(): void {
    rmSync(this.target, { recursive: true });
  }

  private async start(nodes: number): Promise<void> {
    const backup = {
      folder: this.target,
      recipients: [await identityToRecipient(await generateIdentity())],
      time_utc: new Date(Date.now() + 12 * 3_600_000).toISOString().slice(11, 16),
    };
    // Packing and indexing would disturb the baseline. Rows cost a backup more than packs do.
    const config = { limits: noLimits, search: false, packing: { enabled: false }, backup };
    await (nodes === 1 ? this.startSingle(config) : this.startCluster(nodes, config));
    this.clients = this.servers.map(({ address }) => new Client(address, credentials.createInsecure()));
    await this.upload(this.messages);
    for (const { dataFolder } of this.cluster?.nodes ?? []) {
      const copied = (): number => [...filesIn(dataFolder, 'files').values()].reduce((a, b) => a + b, 0);
      await eventually(
        'all files are copied',
        () => copied() >= this.messages * fileBytesPerMessage,
        timeout,
      );
    }
    this.emptyTarget();
  }

  private async startSingle(config: object): Promise<void> {
    const server = new Server({ ...measured, folder: this.folder, config: { ...config, host: '127.0.0.1' } });
    this.servers = [server];
    await server.start();
    const client = new Client(server.address, credentials.createInsecure());
    const caller = await signUp(client, 'ann').finally(() => client.close());
    // After this one, none is due by itself.
    await this.backUp();
    await stopProgram(server);
    await this.fill(
      await OldHistory.ofStore(await LmdbStore.open({ folder: join(this.folder, 'data') }), caller),
    );
    await server.start();
  }

  private async startCluster(nodes: number, config: object): Promise<void> {
    this.cluster = await MeasuredCluster.start(nodes, undefined, config);
    this.servers = this.cluster.nodes;
    const history = await OldHistory.open(this.cluster);
    await this.backUp();
    await this.fill(history);
  }

  private async fill(history: OldHistory): Promise<void> {
    const conversations = Math.ceil(this.messages / messagesPerConversation);
    this.caller = history.ann.metadata;
    try {
      while (this.ids.length < conversations) this.ids.push(await history.begin('direct'));
      for (const id of this.ids) await (await history.fill(id, this.messages / conversations))();
    } finally {
      await history.close();
    }
  }

  /** The files that go with this number of messages. */
  private async upload(messages: number): Promise<void> {
    const person = {
      server: turn(this.servers, 0).webAddress,
      authorization: String(this.caller.get('authorization')[0]),
    };
    for (let left = messages * fileBytesPerMessage; left > 0; left -= fileBytes) {
      const size = Math.min(left, fileBytes);
      // Five nodes that write to one disk can stall each other.
      const isStored = async (): Promise<boolean> =>
        uploadFile(person, size, randomBytes(size)).then(
          () => true,
          (error: unknown) => {
            process.stderr.write(`an upload is repeated after ${String(error)}\n`);
            return false;
          },
        );
      await eventually('a file is uploaded', isStored, 120_000, 2_000);
    }
  }

  private async close(): Promise<void> {
    for (const client of this.clients) client.close();
    await (this.cluster?.close() ?? Promise.all(this.servers.map(stopProgram)));
    rmSync(this.folder, { recursive: true, force: true });
  }
}

/** Sizes by path and time of change. */
function filesIn(parent: string, name: string): Map<string, number> {
  const folder = join(parent, name);
  const paths = readdirSync(parent).includes(name)
    ? readdirSync(folder, { recursive: true, encoding: 'utf8' })
    : [];
  return new Map(
    paths.flatMap((path) => {
      const found = statSync(join(folder, path), { throwIfNoEntry: false });
      return found?.isFile() ? [[`${path} ${found.mtimeMs}`, found.size] as const] : [];
    }),
  );
}

/** 0 for another process, and for one that has just ended. */
function backupMemory(pid: number): number {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes('scheduled-backup') ? heldMemory(pid) : 0;
  } catch {
    return 0;
  }
}
