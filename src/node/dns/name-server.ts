import { networkInterfaces } from 'node:os';
import type { Logger } from 'pino';
import { RateLimit } from '../../chat/concurrency/rate-limit.js';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import { errorMessage } from '../../platform/text/error-message.js';
import { listenAddresses, listenProblem, type Interfaces } from './listen-addresses.js';
import { Listener } from './listener.js';
import { Responder } from './responder.js';
import { TcpClients, type TcpLimits } from './tcp-clients.js';
import type { ZoneSource } from './zone.js';

/** Milliseconds between looks at the machine's addresses, and between attempts to open a port. */
const listenInterval = 2_000;
/** A port that the system chose for TCP can be taken for UDP. */
const freePortAttempts = 5;

export type NameServerOptions = {
  readonly source: ZoneSource;
  /** 0: a free one. */
  readonly port: number;
  /** IP addresses. Default: all of the machine's, except loopback and link-local ones. */
  readonly listen?: readonly string[] | undefined;
  readonly log: Pick<Logger, 'info' | 'warn' | 'error'>;
  readonly jobs?: JobObserver | undefined;
  /** The rest is for tests. */
  readonly interfaces?: () => Interfaces;
  readonly interval?: number;
  readonly tcpLimits?: TcpLimits;
};

export type NameServerStatus = {
  readonly port: number;
  /** The addresses that answer over UDP and TCP. */
  readonly listening: readonly string[];
  /** Why an address doesn't answer, and what to do about it, in full sentences. Empty if all is well. */
  readonly problems: readonly string[];
  readonly connections: number;
  /** Queries since the start. */
  readonly counts: Readonly<Responder['counts']>;
};

/** The authoritative name server of one zone. See docs/development/design/dns.md. */
export class NameServer {
  private readonly responder: Responder;
  private readonly clients: TcpClients;
  private readonly listeners = new Map<string, Listener>();
  private readonly job: Job;
  private port: number;
  private problems: readonly string[] = [];
  private starting: Promise<void> | undefined;

  constructor(private readonly options: NameServerOptions) {
    const { source, log, jobs, interval = listenInterval } = options;
    const logged = new RateLimit({ burst: 1, perMinute: 1 }, () => performance.now(), 1);
    this.responder = new Responder(source, (error) => {
      if (logged.delay('') > 0) return;
      logged.take('');
      log.error({ err: error }, 'a DNS query could not be answered');
    });
    this.clients = new TcpClients(this.responder, options.tcpLimits);
    this.port = options.port;
    this.job = new Job({ name: 'dns_listen', observer: jobs, interval, run: async () => this.listen() });
  }

  /** Resolves after the first attempt to listen. Never throws: see `status`. Failed addresses are tried again. */
  async start(): Promise<void> {
    if (this.job.closed) return;
    await (this.starting ??= this.listen());
    this.job.start();
  }

  status(): NameServerStatus {
    const { port, problems, clients, responder } = this;
    const listening = [...this.listeners.keys()];
    return { port, listening, problems, connections: clients.size, counts: responder.counts };
  }

  async close(): Promise<void> {
    await Promise.all([this.job.close(), this.starting]);
    this.clients.close();
    await this.closeExcept([]);
  }

  private async listen(): Promise<void> {
    const { log } = this.options;
    const problems = await this.followAddresses().catch((error: unknown) => [
      `Can't read this machine's addresses to answer DNS queries: ${errorMessage(error)}. List them in dns.listen.`,
    ]);
    for (const problem of problems) if (!this.problems.includes(problem)) log.warn(problem);
    this.problems = problems;
  }

  /** Returns the problems. */
  private async followAddresses(): Promise<string[]> {
    const { listen, log, interfaces = networkInterfaces } = this.options;
    const addresses = listenAddresses(listen, interfaces);
    await this.closeExcept(addresses);
    const problems: string[] = [];
    for (const address of addresses.filter((wanted) => !this.listeners.has(wanted))) {
      try {
        await this.open(address);
        log.info({ address, port: this.port }, 'answering DNS queries');
      } catch (error) {
        // The system lists a new IPv6 address before it can be used.
        const early = (error as NodeJS.ErrnoException).code === 'EADDRNOTAVAIL' && !listen?.includes(address);
        if (!early) problems.push(listenProblem(error, address, this.port));
      }
    }
    if (this.listeners.size > 0 || problems.length > 0) return problems;
    return [
      "Can't answer DNS queries, because this machine has no usable network address. Check its network, or set dns.listen.",
    ];
  }

  private async open(address: string, attempts = freePortAttempts): Promise<void> {
    const listener = new Listener(address, this.responder, this.clients);
    try {
      this.port = await listener.listen(this.port);
      this.listeners.set(address, listener);
    } catch (error) {
      if (this.port !== 0 || attempts <= 1) throw error;
      await this.open(address, attempts - 1);
    }
  }

  private async closeExcept(addresses: readonly string[]): Promise<void> {
    const gone = [...this.listeners].filter(([address]) => !addresses.includes(address));
    for (const [address] of gone) this.listeners.delete(address);
    await Promise.all(gone.map(async ([, listener]) => listener.close()));
  }
}
