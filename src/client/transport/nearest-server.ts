// While an event stream is open, the client times `Ping` on its server. If that server is far, the client times the
// other ones too, in several rounds, and moves to one that was always ready and mostly much nearer.
import type { GetStatusResponse, PingResponse } from '../../api/holdfast/v1/cluster_pb.js';
import { backOffDelay } from '../../platform/retry/back-off.js';
import { withTimeout } from '../async/timeout.js';
import type { StatusRequester } from './status-requester.js';

/** A move has to save this many milliseconds, and half of the round trip. */
const minGain = 25;
const rounds = 5;
/** The first ping of a round may have to open a connection. */
const pingsPerRound = 4;
/** Milliseconds before each round, so that one burst of load does not cover all rounds. */
const roundPause = 5_000;
/** Milliseconds until the next comparison, and until the next move. Both double each time. */
const pauses = { first: 300_000, longest: 3_600_000 };
/** Milliseconds. For its status, a server asks all other nodes. */
const deadlines = { ping: 2_000, status: 10_000 };

type Sample = Pick<PingResponse, 'ready' | 'nodeId' | 'clusterId'> & {
  readonly milliseconds: number;
};

/** Moves a client to a near, ready server. Its requests never count as failures of a server or of the session. */
export class NearestServer {
  private moves = 0;
  /** A near server that fails again and again must not draw the client back each time. */
  private holdUntil = -Infinity;

  constructor(
    private readonly caller: StatusRequester,
    private readonly latestStatus: () => GetStatusResponse,
  ) {}

  /** Looks for a nearer server than `server` until the signal aborts. Never throws. */
  async run(server: string, signal: AbortSignal): Promise<void> {
    const { clock, servers } = this.caller.parts;
    await clock.wait(Math.max(0, this.holdUntil - clock.now()), signal);
    for (let comparisons = 0; !signal.aborted; comparisons += 1) {
      const nearer = await this.findNearer(server, signal);
      if (nearer !== undefined && (await this.acceptsSession(nearer, signal))) {
        // A request on the short path could overtake an earlier one on the long path.
        this.caller.whenIdle(() => {
          if (signal.aborted) return;
          this.holdUntil = clock.now() + backOffDelay(this.moves, pauses);
          this.moves += 1;
          servers.learn([nearer]);
          servers.moveTo(nearer);
        });
      }
      await clock.wait(backOffDelay(comparisons, pauses), signal);
    }
  }

  /** Compares the best round of `server` with the median round of each other server, so noise speaks for staying. */
  private async findNearer(server: string, signal: AbortSignal): Promise<string | undefined> {
    const { clock, random } = this.caller.parts;
    const others = new Map<string, number[]>(this.candidates.map((other) => [other, []]));
    others.delete(server);
    let limit = Infinity;
    for (let round = 0; round < rounds && others.size > 0; round += 1) {
      await clock.wait(roundPause, signal);
      const own = await this.measure(server, signal);
      if (!own || own.milliseconds < minGain) return undefined;
      limit = Math.min(limit, own.milliseconds - minGain, own.milliseconds / 2);
      // One after the other, because parallel requests delay each other on a slow device.
      for (const [other, times] of others) {
        const sample = await this.measure(other, signal);
        // The address of a removed node may belong to another service by now.
        const isUsable = sample?.ready && sample.clusterId === own.clusterId && sample.nodeId !== own.nodeId;
        if (isUsable) times.push(sample.milliseconds);
        if (!isUsable || times.filter((time) => time > limit).length > rounds / 2) others.delete(other);
      }
    }
    // The clients of a site spread over its nodes.
    const nearest = Math.min(...[...others.values()].flat());
    const near = [...others].filter(([, times]) => Math.min(...times) < nearest + minGain / 2);
    return near[Math.floor(random.fraction() * near.length)]?.[0];
  }

  /** Leaves out the nodes' own addresses if the operator has named others, so that no move bypasses a proxy. */
  private get candidates(): readonly string[] {
    const { servers, addresses, preferNear } = this.caller.parts;
    if (typeof preferNear === 'object') return preferNear;
    const status = this.latestStatus();
    const isGrpc = addresses === 'grpc';
    const advertised = isGrpc ? status.servers : status.webServers;
    const own = status.nodes.map((node) => (isGrpc ? node.serverAddress : node.webAddress));
    return [...advertised, ...servers.all.filter((server) => !own.includes(server))];
  }

  /** The fastest of some pings. Undefined if one fails. */
  private async measure(server: string, outer: AbortSignal): Promise<Sample | undefined> {
    const { clock } = this.caller.parts;
    let sample: Sample | undefined;
    for (let count = 0; count < pingsPerRound; count += 1) {
      const begin = clock.now();
      const response = await withTimeout(clock, deadlines.ping, outer, (signal) =>
        this.caller.on(server).cluster.ping({}, { signal }),
      ).catch(() => undefined);
      if (!response) return undefined;
      const milliseconds = Math.min(sample?.milliseconds ?? Infinity, clock.now() - begin);
      sample = { ...response, milliseconds };
    }
    return sample;
  }

  private async acceptsSession(server: string, outer: AbortSignal): Promise<boolean> {
    const { headers, parts } = this.caller;
    return withTimeout(parts.clock, deadlines.status, outer, (signal) =>
      this.caller.on(server).cluster.getStatus({}, { headers, signal }),
    ).then(
      () => true,
      () => false,
    );
  }
}
