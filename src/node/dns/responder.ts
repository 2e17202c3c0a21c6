import { answer, refusal } from './answer.js';
import { ChallengeReader } from './challenge-reader.js';
import { readQuery, type Query } from './query.js';
import { ResponseLimit } from './response-limit.js';
import { writeResponse, type Rcode, type Response, type Transport } from './response.js';
import type { ZoneSource } from './zone.js';

/** `limited`: over the rate limit, and sent to TCP. `dropped`: got no response. */
export type Outcome = Lowercase<Rcode> | 'limited' | 'dropped';
export type Client = { readonly transport: Transport; readonly address: string; readonly port: number };

/** Nothing can be sent to port 0. The others are echo, daytime, qotd, chargen and time, which respond to anything. */
const unsafePorts = new Set([0, 7, 13, 17, 19, 37]);

/** Turns the bytes of a query into the bytes of its response, and counts the outcomes. */
export class Responder {
  readonly counts: Record<Transport, Partial<Record<Outcome, number>>> = { udp: {}, tcp: {} };
  private readonly challenges: ChallengeReader;
  private readonly limit: ResponseLimit;

  /** `onError`: gets errors that no query should be able to cause. The query gets SERVFAIL. */
  constructor(
    private readonly source: ZoneSource,
    private readonly onError: (error: unknown) => void,
    now: () => number = () => performance.now(),
  ) {
    this.challenges = new ChallengeReader(async () => source.challenges(), now);
    this.limit = new ResponseLimit(now);
  }

  /** Undefined: send nothing. Never throws. */
  async respond(packet: Buffer, client: Client): Promise<Buffer | undefined> {
    const { transport, address } = client;
    const udp = transport === 'udp';
    const query = udp && unsafePorts.has(client.port) ? undefined : readQuery(packet);
    if (!query || (query.error && udp && !this.limit.allowsError(address))) {
      this.count(transport, 'dropped');
      return undefined;
    }
    if (query.error) return this.write(query, { rcode: query.error }, transport);
    try {
      const zone = this.source.zone();
      // A refusal is no longer than its query, so the limit would gain nothing.
      const refused = refusal(query.question, zone);
      if (refused) return this.write(query, refused, transport);
      if (udp && !this.limit.allowsAnswer(address))
        return this.write(query, { rcode: 'NOERROR', truncated: true }, transport);
      return this.write(query, await answer(query.question, zone, this.challenges), transport);
    } catch (error) {
      this.onError(error);
      return this.write(query, { rcode: 'SERVFAIL' }, transport);
    }
  }

  private write(query: Query, response: Response, transport: Transport): Buffer {
    const packet = writeResponse(query, response, transport);
    this.count(transport, response.truncated ? 'limited' : (response.rcode.toLowerCase() as Outcome));
    return packet;
  }

  private count(transport: Transport, outcome: Outcome): void {
    const counts = this.counts[transport];
    counts[outcome] = (counts[outcome] ?? 0) + 1;
  }
}
