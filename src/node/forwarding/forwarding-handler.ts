import { randomBytes } from 'node:crypto';
import type { MessageInitShape } from '@bufbuild/protobuf';
import {
  CommitRequestSchema,
  CommitResponseSchema,
  type CommitOutcomeSchema,
  type ForwardedCommit,
  type ForwardedOperation,
  type OperationOutcomeSchema,
} from '../../api/holdfast/internal/v1/node_pb.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { operationsVersion } from '../../chat/writer/forwarding/operation.js';
import type { ForwardedOutcome } from '../../chat/writer/forwarding/remote-writer.js';
import { decodeBinary, encodeBinary } from '../../platform/protobuf/binary.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { CommitResult } from '../../storage/kv/store.js';
import { decodeCommit, encodeOutcome } from './forwarded-commits.js';
import { decodeOperation, encodeOperationOutcome } from './forwarded-operations.js';
import { messageBytes } from './forwarding-client.js';
import type { ForwardingTarget } from './forwarding-target.js';
import { isProof, nonceBytes, proofOf } from './node-proof.js';

const declined: ForwardedOutcome = { status: 'declined', epoch: 0, revision: 0 };

/** Executes the commits and operations that another node forwards, and answers each one when it has ended. */
export class ForwardingHandler {
  private readonly nonce = randomBytes(nonceBytes);
  /** The other node's nonce; undefined until its first message. */
  private other: Uint8Array | undefined;
  private proven = false;
  private leaving = false;
  private readonly running = new Set<Promise<void>>();
  private outcomes: MessageInitShape<typeof CommitOutcomeSchema>[] = [];
  private operationOutcomes: MessageInitShape<typeof OperationOutcomeSchema>[] = [];
  /** Of the results in `operationOutcomes`. */
  private resultBytes = 0;

  constructor(
    private readonly store: ForwardingTarget,
    private readonly secret: string,
    private readonly answer: (bytes: Buffer) => void,
    private readonly now = () => performance.now(),
  ) {}

  take(bytes: Buffer): void {
    const { nonce, proof, commits, operations } = decodeBinary(CommitRequestSchema, bytes);
    if (!this.other) {
      if (nonce.length !== nonceBytes) throw new ChatError('TOKEN_MALFORMED');
      this.other = nonce;
      this.tell({ nonce: this.nonce, proof: proofOf(this.secret, 'taker', nonce, this.nonce) });
      return;
    }
    if (!this.proven) {
      if (!isProof(proof, proofOf(this.secret, 'giver', this.other, this.nonce)))
        throw new ChatError('TOKEN_MALFORMED');
      this.proven = true;
    } else if (commits.length + operations.length === 0) this.tell({});
    for (const commit of commits) this.track(this.carryOut(commit));
    if (operations.length > 0) this.store.onOperations?.();
    for (const operation of operations) this.track(this.execute(operation));
  }

  /** Tells the other node to forward no more commits. */
  leave(): void {
    this.leaving = true;
    this.tell({ leaving: true });
  }

  /** Resolves when all commits have ended and their outcomes were sent. */
  async finish(): Promise<void> {
    await Promise.all(this.running);
    this.tellOutcomes();
  }

  private track(work: Promise<void>): void {
    const done = work.finally(() => this.running.delete(done));
    this.running.add(done);
  }

  /** Throws at once if the operation is malformed, which ends the stream. */
  private execute(forwarded: ForwardedOperation): Promise<void> {
    const execute = this.leaving ? undefined : this.store.writer?.();
    const outcome = execute?.(decodeOperation(forwarded), () => this.now() > forwarded.expires);
    return Promise.resolve(outcome ?? declined).then((one) => this.addOutcome(forwarded.number, one));
  }

  private addOutcome(number: number, outcome: ForwardedOutcome): void {
    const encoded = encodeOperationOutcome(number, outcome);
    if (this.operationOutcomes.length === 0) setImmediate(() => this.tellOutcomes());
    this.operationOutcomes.push(encoded);
    this.resultBytes += Buffer.byteLength(encoded.result ?? '');
    if (this.resultBytes >= messageBytes) this.tellOutcomes();
  }

  private async carryOut(forwarded: ForwardedCommit): Promise<void> {
    let outcome: CommitResult | StoreError;
    try {
      if (this.leaving) throw new StoreError('UNAVAILABLE', 'the node is no longer accepting commits');
      outcome = await this.store.commit(decodeCommit(forwarded), forwarded.expires);
    } catch (error) {
      outcome =
        error instanceof StoreError
          ? error
          : new StoreError('UNKNOWN_OUTCOME', 'a commit failed', { cause: error });
    }
    // The commits of a batch end together, so their outcomes are sent in one message.
    if (this.outcomes.length === 0) setImmediate(() => this.tellOutcomes());
    this.outcomes.push(encodeOutcome(forwarded.number, outcome));
  }

  private tellOutcomes(): void {
    const { outcomes, operationOutcomes } = this;
    [this.outcomes, this.operationOutcomes, this.resultBytes] = [[], [], 0];
    if (outcomes.length + operationOutcomes.length > 0) this.tell({ outcomes, operationOutcomes });
  }

  private tell(response: MessageInitShape<typeof CommitResponseSchema>): void {
    const version = this.store.writer?.() ? operationsVersion : 0;
    const message = encodeBinary(CommitResponseSchema, {
      ...response,
      operationsVersion: version,
      clock: this.now(),
    });
    this.answer(message);
  }
}
