import type {
  ForwardedOperation,
  ForwardedOutcome,
  RemoteWriter,
} from '../../chat/writer/forwarding/remote-writer.js';
import type { ForwardOptions } from '../../storage/etcd/forward-supervisor.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { ForwardingClient } from './forwarding-client.js';

/** Runs a request to the leader's node within the time of a commit, and gives it up if that node no longer leads. */
export type Supervise = <T>(request: (options: ForwardOptions) => Promise<T>) => Promise<T>;

/** The writer at the other end of one stream. */
export class ForwardingWriter implements RemoteWriter {
  constructor(
    readonly line: ForwardingClient,
    private readonly supervise: Supervise,
  ) {}

  async forward(operation: ForwardedOperation): Promise<ForwardedOutcome> {
    try {
      return await this.supervise((options) => this.line.execute(operation, options));
    } catch (error) {
      const notSent = error instanceof StoreError && error.code === 'UNAVAILABLE';
      return { status: notSent ? 'declined' : 'unknown', epoch: 0, revision: 0 };
    }
  }
}
