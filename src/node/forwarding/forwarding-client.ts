import { randomBytes } from 'node:crypto';
import type { MessageInitShape } from '@bufbuild/protobuf';
import { CommitRequestSchema, CommitResponseSchema } from '../../api/holdfast/internal/v1/node_pb.js';
import { operationsVersion } from '../../chat/writer/forwarding/operation.js';
import type { ForwardedOperation, ForwardedOutcome } from '../../chat/writer/forwarding/remote-writer.js';
import { decodeBinary, encodeBinary } from '../../platform/protobuf/binary.js';
import type { ForwardOptions } from '../../storage/etcd/forward-supervisor.js';
import { sizeOf } from '../../storage/etcd/group-commit.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Commit, CommitResult } from '../../storage/kv/store.js';
import { decodeOutcome, encodeCommit } from './forwarded-commits.js';
import { decodeOperationOutcome, encodeOperation } from './forwarded-operations.js';
import { isProof, nonceBytes, proofOf } from './node-proof.js';

/** After this many milliseconds without an answer, nothing more is forwarded until the next answer. */
const quiet = 1_000;
/** Milliseconds between checks for missing answers. */
const lookInterval = 250;
/**
 * Numbers of checks in a row without an answer. These are not time limits, because after a suspension of this program
 * the answers are already there and only have to be read.
 *
 * - `late`: the other node may hang.
 * - `quiet`: it counts as hanging, once the time `quiet` is over too. Its operations are given up, since the epoch makes
 *   their retry safe, and their senders' later operations wait for them.
 * - `commits`: its commits are given up. They wait longer, because many callers can't retry an unknown outcome.
 */
const looks = { late: 2, quiet: 3, commits: 7 };
/** Approximate maximum of bytes of keys and values in one message. */
export const messageBytes = 512 * 1_024;

/** The methods of a gRPC stream that a `ForwardingClient` uses. */
export interface CommitStream {
  write(bytes: Buffer): unknown;
  /** Ends the requests. The other node still answers the ones it has. */
  end(): void;
  cancel(): void;
  on(event: 'data', listener: (bytes: Buffer) => void): unknown;
  on(event: 'error', listener: (error: Error) => void): unknown;
  on(event: 'end', listener: () => void): unknown;
}

type Request = { readonly reject: (error: StoreError) => void } & (
  | { readonly commit: Commit; readonly resolve: (result: CommitResult) => void }
  | { readonly operation: ForwardedOperation; readonly resolve: (outcome: ForwardedOutcome) => void }
);

type Waiting = Request & { readonly expires: number };

/**
 * Forwards commits and operations to another node over one stream. Its states:
 *
 * - `proving`: the nodes are proving to each other that they belong to the same cluster.
 * - `open`: accepts commits.
 * - `leaving`: accepts no more commits, and waits for the outstanding answers.
 * - `over`: the stream has ended.
 */
export class ForwardingClient {
  private state: 'proving' | 'open' | 'leaving' | 'over' = 'proving';
  private readonly nonce = randomBytes(nonceBytes);
  /** Commits without an answer, by number, oldest first. */
  private readonly waiting = new Map<number, Waiting>();
  /** The requests that have not been written to the stream yet. */
  private unsent = new Map<number, Waiting>();
  private count = 0;
  /** The numbers of the requests that each signal gives up. */
  private readonly bySignal = new WeakMap<AbortSignal, number[]>();
  /**
   * Time since which requests are unanswered and nothing has been received; undefined if no answer is
   * missing.
   */
  private silentSince: number | undefined = performance.now();
  private inVain = 0;
  /** Runs only while an answer is missing. */
  private looking: NodeJS.Timeout | undefined;
  /**
   * The other node's `performance.now` minus this one's. Too low by the time that its last message took to
   * arrive.
   */
  private clockAhead = 0;
  /** Whether the other node has said that it executes operations of this version. */
  takesOperations = false;
  /** True from `doubt` until the next answer. */
  isDoubted = false;
  /** Called at each check while `isLate`. */
  onLate = (): void => undefined;

  /** `onOver`: called once when the stream has ended, with the error if there was one. */
  constructor(
    private readonly stream: CommitStream,
    private readonly secret: string,
    private readonly onOver: (error?: Error) => void,
  ) {
    stream.on('data', (bytes) => {
      try {
        this.take(bytes);
      } catch (error) {
        stream.cancel();
        this.finish(error as Error);
      }
    });
    stream.on('error', (error) => this.finish(error));
    stream.on('end', () => this.finish());
    this.write({ nonce: this.nonce });
  }

  get taking(): boolean {
    return this.state === 'open' && !this.isQuiet;
  }

  get isLate(): boolean {
    return this.inVain >= looks.late;
  }

  private get isQuiet(): boolean {
    return this.inVain >= looks.quiet && this.silence >= quiet;
  }

  /**
   * Milliseconds for which requests are unanswered and nothing has been received; 0 if no answer is missing.
   */
  get silence(): number {
    return this.silentSince === undefined ? 0 : performance.now() - this.silentSince;
  }

  /** Throws StoreError: UNAVAILABLE if the commit was not sent. */
  async commit(commit: Commit, options: ForwardOptions): Promise<CommitResult> {
    return new Promise((resolve, reject) => this.submit({ commit, resolve, reject }, options));
  }

  /** Throws StoreError: UNAVAILABLE if the operation was not sent. */
  execute(operation: ForwardedOperation, options: ForwardOptions): Promise<ForwardedOutcome> {
    return new Promise((resolve, reject) => this.submit({ operation, resolve, reject }, options));
  }

  /** Asks whether the other node is there. An idle stream would not show that it hangs. */
  doubt(): void {
    if (this.state !== 'open' || this.isDoubted) return;
    this.isDoubted = true;
    this.expectAnswer();
    this.write({});
  }

  private expectAnswer(): void {
    this.silentSince ??= performance.now();
    this.looking ??= setInterval(() => this.look(), lookInterval);
  }

  private submit(request: Request, { expires, signal }: ForwardOptions): void {
    if (this.state !== 'open') throw notSent();
    this.count += 1;
    const number = this.count;
    const waiting = { ...request, expires };
    this.waiting.set(number, waiting);
    this.expectAnswer();
    this.watch(signal).push(number);
    // Send all requests of this turn of the event loop together.
    if (this.unsent.size === 0) setImmediate(() => this.send());
    this.unsent.set(number, waiting);
  }

  private watch(signal: AbortSignal): number[] {
    const known = this.bySignal.get(signal);
    if (known) return known;
    const numbers: number[] = [];
    this.bySignal.set(signal, numbers);
    signal.addEventListener('abort', () => {
      for (const number of numbers) this.settle(number)?.reject(givenUp(String(signal.reason)));
    });
    return numbers;
  }

  /**
   * Accepts no more commits. The stream ends when the other node has answered the outstanding ones.
   * Idempotent.
   */
  leave(): void {
    if (this.state === 'over' || this.state === 'leaving') return;
    this.send();
    this.state = 'leaving';
    this.stream.end();
  }

  /** Ends the stream at once, without waiting for outstanding answers. */
  cancel(): void {
    this.stream.cancel();
    this.finish(new Error('the other node is not responding'));
  }

  private finish(error?: Error): void {
    if (this.state === 'over') return;
    this.state = 'over';
    clearInterval(this.looking);
    this.fail(error);
    this.onOver(error);
  }

  /**
   * Checks for missing answers. It sends an empty request, which a node with a slow store answers and a
   * hanging node does not. After too many checks without an answer, it gives up the outstanding requests.
   */
  private look(): void {
    if (this.silentSince === undefined) {
      clearInterval(this.looking);
      this.looking = undefined;
      return;
    }
    this.inVain += 1;
    if (this.isLate) this.onLate();
    const isOver = this.inVain >= looks.commits;
    if (!isOver && this.state === 'open' && this.silence >= lookInterval / 2) this.write({});
    if (!isOver && !this.isQuiet) return;
    for (const [number, waiting] of this.waiting) {
      if (isOver || 'operation' in waiting)
        this.settle(number)?.reject(givenUp('the leader is not responding'));
    }
  }

  private settle(number: number): Waiting | undefined {
    const waiting = this.waiting.get(number);
    this.waiting.delete(number);
    return waiting;
  }

  private send(): void {
    const { unsent } = this;
    this.unsent = new Map();
    if (this.state !== 'open') return;
    let commits: ReturnType<typeof encodeCommit>[] = [];
    let operations: ReturnType<typeof encodeOperation>[] = [];
    let bytes = 0;
    for (const [number, waiting] of unsent) {
      // An operation is sent even if it was given up. Otherwise the ones after it would overtake its retry.
      if ('commit' in waiting && !this.waiting.has(number)) continue;
      const expires = waiting.expires + this.clockAhead;
      if ('commit' in waiting) {
        commits.push(encodeCommit(number, expires, waiting.commit));
        bytes += sizeOf(waiting.commit);
      } else {
        const encoded = encodeOperation(number, expires, waiting.operation);
        operations.push(encoded);
        bytes += Buffer.byteLength(encoded.operation ?? '');
      }
      if (bytes < messageBytes) continue;
      this.write({ commits, operations });
      [commits, operations, bytes] = [[], [], 0];
    }
    if (commits.length + operations.length > 0) this.write({ commits, operations });
  }

  private take(bytes: Buffer): void {
    const response = decodeBinary(CommitResponseSchema, bytes);
    const { nonce, proof, outcomes, leaving, clock } = response;
    this.takesOperations = response.operationsVersion === operationsVersion;
    this.clockAhead = clock - performance.now();
    this.inVain = 0;
    this.isDoubted = false;
    if (this.state === 'proving') {
      const expected = proofOf(this.secret, 'taker', this.nonce, nonce);
      if (!isProof(proof, expected)) throw new Error('the remote server is not a node in this cluster');
      this.write({ proof: proofOf(this.secret, 'giver', this.nonce, nonce) });
      this.state = 'open';
    }
    for (const outcome of outcomes) {
      const waiting = this.settle(outcome.number);
      if (!waiting || !('commit' in waiting)) continue;
      try {
        waiting.resolve(decodeOutcome(outcome));
      } catch (error) {
        waiting.reject(error as StoreError);
      }
    }
    for (const outcome of response.operationOutcomes) {
      const decoded = decodeOperationOutcome(outcome);
      const waiting = this.settle(outcome.number);
      if (waiting && 'operation' in waiting) waiting.resolve(decoded);
    }
    // Commits that their callers have given up also count as unanswered, until the next answer.
    this.silentSince = this.waiting.size > 0 ? performance.now() : undefined;
    if (leaving) this.leave();
  }

  private write(request: MessageInitShape<typeof CommitRequestSchema>): void {
    this.stream.write(encodeBinary(CommitRequestSchema, request));
  }

  /**
   * Commits that were written to the stream may have been applied, so their outcome is unknown. The others
   * were not sent.
   */
  private fail(cause: Error | undefined): void {
    const { unsent } = this;
    for (const [number, { reject }] of this.waiting) reject(unsent.has(number) ? notSent() : lost(cause));
    this.waiting.clear();
  }
}

function notSent(): StoreError {
  return new StoreError('UNAVAILABLE', 'the commit was not sent: the leader is not accepting commits');
}

function givenUp(reason: string): StoreError {
  return new StoreError('UNKNOWN_OUTCOME', `the replicated store: a commit was abandoned: ${reason}`);
}

function lost(cause: Error | undefined): StoreError {
  const message = 'the replicated store: the connection to the leader was lost during a commit';
  return new StoreError('UNKNOWN_OUTCOME', message, { cause });
}
