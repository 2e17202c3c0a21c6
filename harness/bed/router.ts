import { readlink } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { LineProcess } from './line-process.js';

/**
 * What happens to TCP segments for a blocked port. `drop`: they vanish. `reject`: their sender gets a reset, and the port's
 * host notices nothing. `close`: both ends get a reset, as if a proxy in front of the port had ended.
 */
export type BlockMode = 'drop' | 'reject' | 'close';

/** Sizes include the IP header. Larger packets vanish without an ICMP message. */
export type LinkLimit = { readonly maxPacketBytes?: number; readonly bytesPerSecond?: number };

/** One direction between two hosts. `delay`: milliseconds. `cuts`: a port for each cut that is in force. */
export type Link = {
  readonly delay: number;
  readonly cuts: readonly (number | 'all')[];
  readonly limits?: readonly LinkLimit[];
  /** By destination port. */
  readonly blocked?: Readonly<Record<number, BlockMode | undefined>>;
};

type Request = {
  /** Commands of `ip`. */
  readonly ip?: readonly string[];
  /** All links with a delay or a cut. */
  readonly links?: Readonly<Record<string, Link>>;
  /** A network namespace whose processes are killed. */
  readonly kill?: string;
};

export const routerAddress = '10.0.0.254';

/** Controls router.py, which connects the hosts of a test bed to each other and to nothing else. */
export class Router {
  private readonly links = new Map<string, Link>();
  private nextChange: Promise<void> | undefined;

  private constructor(private readonly process: LineProcess) {}

  /** The router deletes `folder` at its end. */
  static async start(folder: string): Promise<Router> {
    const program = fileURLToPath(new URL('router.py', import.meta.url));
    const router = new Router(LineProcess.start('the router', ['python3', '-I', program, folder]));
    await router.request({});
    return router;
  }

  get pid(): number {
    return this.process.pid;
  }

  /** Gives the network namespace of the process a device `eth0`, and routes the address there. */
  async attach(address: string, pid: number): Promise<void> {
    const device = `host${pid}`;
    await this.request({
      ip: [
        `link add name ${device} type veth peer name eth0 netns ${pid}`,
        `address add ${routerAddress}/32 dev ${device}`,
        `link set dev ${device} up`,
        `route add ${address} dev ${device}`,
      ],
    });
  }

  /** Unplugs the network namespace of the process, and then kills everything in it. */
  async destroy(pid: number): Promise<void> {
    await this.request({ ip: [`link delete dev host${pid}`], kill: await readlink(`/proc/${pid}/ns/net`) });
  }

  /** Resolves once the change is in force. */
  async change(from: string, to: string, change: (link: Link) => Link): Promise<void> {
    const pair = `${from} to ${to}`;
    const link = change(this.links.get(pair) ?? { delay: 0, cuts: [] });
    const isOpen = link.cuts.length === 0 && !Object.values(link.blocked ?? {}).some(Boolean);
    if (link.delay === 0 && isOpen && !link.limits?.length) this.links.delete(pair);
    else this.links.set(pair, link);
    // Simultaneous changes take effect together, with one request.
    this.nextChange ??= Promise.resolve().then(async () => {
      this.nextChange = undefined;
      await this.request({ links: Object.fromEntries(this.links) });
    });
    await this.nextChange;
  }

  async affectedPackets(from: string, to: string): Promise<number> {
    return (await this.request({}))[`${from} to ${to}`] ?? 0;
  }

  /** Ends all processes of the bed. Idempotent. */
  async close(): Promise<void> {
    await this.process.close();
  }

  /** Returns the numbers of delayed and dropped packets. */
  private async request(request: Request): Promise<Record<string, number>> {
    return JSON.parse(await this.process.request(JSON.stringify(request))) as Record<string, number>;
  }
}
