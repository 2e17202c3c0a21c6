import type { ChangeBatch, Key, Revision } from '../../../storage/kv/store.js';
import type { ChatContext } from '../../context/chat-context.js';
import { isGroupId } from '../../context/ids.js';
import { tables } from '../../tables/tables.js';
import type { RemoteWriter, WriterOptions } from './remote-writer.js';

/** Bounds of a pause, in milliseconds. */
const [shortestPause, longestPause] = [100, 1_500];
/** Length of a pause in commits of the node that asks: enough for several nodes to read and commit. */
const commitsPerPause = 12;

/** A node that keeps losing the check of a conversation's head asks the others to let it commit. */
type YieldRequest = { readonly conversationId: string; readonly node: string; readonly milliseconds: number };

type Pause = {
  readonly headKey: Key;
  readonly timer: NodeJS.Timeout;
  /** The nodes that have asked. Each may commit once. */
  readonly nodes: Set<string>;
  /** Revisions of the head since the first request, and those among them that this node has committed. */
  readonly revisions: Revision[];
  readonly own: Set<Revision>;
  wake?: () => void;
};

/**
 * Coordinates this node's writers with those of the other nodes: whether to forward, and when to yield. A busy writer
 * knows each new head first, and would win every race against a node that commits by itself. That node may be unable
 * to reach the writer, so it asks through the store.
 */
export class WriterCoordinator {
  private node = '';
  private readonly yieldKey = tables.yieldRequest.key();
  private readonly pauses = new Map<string, Pause>();

  constructor(
    private readonly context: ChatContext,
    readonly options: WriterOptions = {},
  ) {}

  remote(failed?: readonly RemoteWriter[]): RemoteWriter | undefined {
    return this.options.remote?.(failed);
  }

  /** `commitTime`: milliseconds that this node's failed commit has taken. */
  async requestYield(conversationId: string, commitTime: number): Promise<void> {
    const { store, random } = this.context;
    this.node ||= Buffer.from(random(9)).toString('base64url');
    const milliseconds = Math.min(
      Math.max(Math.ceil(commitsPerPause * commitTime), shortestPause),
      longestPause,
    );
    const value = tables.yieldRequest.encode({ conversationId, node: this.node, milliseconds });
    const writes = [{ type: 'put' as const, key: this.yieldKey, value }];
    // The next attempt meets the same trouble and reports it.
    await store.commit({ reserve: true, checks: [], writes }).catch(() => undefined);
  }

  /**
   * Undefined unless other nodes have asked to yield. Otherwise resolves with a revision of the head once they have had
   * their turns, or the time is over.
   */
  pause(conversationId: string): Promise<Revision> | undefined {
    const pause = this.pauses.get(conversationId);
    return pause && this.wait(conversationId, pause);
  }

  noteCommit(conversationId: string, revision: Revision): void {
    this.pauses.get(conversationId)?.own.add(revision);
  }

  /** Receives every batch of the feed. */
  take(batch: ChangeBatch | undefined): void {
    if (!batch) return;
    const { revision, changes } = batch;
    if (!this.options.remote) return;
    for (const change of changes) {
      if (change.type !== 'put') continue;
      if (isSameKey(change.key, this.yieldKey)) this.begin(tables.yieldRequest.decode(change.value));
      for (const pause of this.pauses.values()) {
        if (!isSameKey(change.key, pause.headKey)) continue;
        pause.revisions.push(revision);
        pause.wake?.();
      }
    }
  }

  close(): void {
    for (const id of this.pauses.keys()) this.resume(id);
  }

  private begin({ conversationId: id, node, milliseconds }: YieldRequest): void {
    if (node === this.node) return;
    const running = this.pauses.get(id);
    if (running && !isServed(running)) {
      running.nodes.add(node);
      return;
    }
    this.resume(id);
    const timer = setTimeout(() => this.resume(id), milliseconds).unref();
    const headKey = isGroupId(id) ? tables.groupHead.key(id) : tables.head.key(id);
    this.pauses.set(id, { headKey, timer, nodes: new Set([node]), revisions: [], own: new Set() });
  }

  private async wait(conversationId: string, pause: Pause): Promise<Revision> {
    while (this.pauses.get(conversationId) === pause) {
      if (isServed(pause)) this.resume(conversationId);
      else await new Promise<void>((resolve) => (pause.wake = resolve));
    }
    return pause.revisions.at(-1) ?? 0;
  }

  private resume(conversationId: string): void {
    const pause = this.pauses.get(conversationId);
    this.pauses.delete(conversationId);
    clearTimeout(pause?.timer);
    pause?.wake?.();
  }
}

function isServed({ nodes, revisions, own }: Pause): boolean {
  return revisions.filter((revision) => !own.has(revision)).length >= nodes.size;
}

function isSameKey(a: Key, b: Key): boolean {
  return a.length === b.length && Buffer.compare(a, b) === 0;
}
