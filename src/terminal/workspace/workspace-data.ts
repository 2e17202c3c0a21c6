import type { ChatClient } from '../../client/chat-client.js';
import { ChatModel } from '../../client/chat-model.js';
import type { ChatSession } from '../../client/chat-session.js';
import { ClientError } from '../../client/client-error.js';
import { printable } from '../../client/display-text/printable.js';
import { watchFolders } from '../../client/folders/watch-folders.js';

/** The connection, in words. */
export type ConnectionText = {
  readonly text: string;
  /** For narrow screens. */
  readonly short: string;
  readonly isGood: boolean;
};

export type WorkspaceDataDependencies = {
  readonly redraw: () => void;
  /** Reports that more of the list could not be loaded. */
  readonly onProblem: (error: unknown) => void;
  /** The login has ended; the error is undefined if the person ended it. */
  readonly onOver: (error: ClientError | undefined) => void;
};

/** Loads the data that the workspace shows, and reports the end of the login. */
export class WorkspaceData {
  readonly model: ChatModel;
  private readonly nodes: NodeNames;
  private readonly stop = new AbortController();
  private loadingMore = false;
  private over = false;
  /** The person is logging out, so the end of the session is not reported as an error. */
  private leaving = false;

  constructor(
    private readonly session: ChatSession,
    private readonly parts: WorkspaceDataDependencies,
  ) {
    this.model = new ChatModel(session, { groups: true, threads: true });
    this.nodes = new NodeNames(session.client, parts.redraw);
  }

  start(): void {
    this.model.subscribe(() => this.changed());
    const { people, writing, presence, quiet } = this.model;
    for (const part of [people, writing, presence, quiet]) part.subscribe(this.parts.redraw);
    const unwatch = watchFolders(this.model, this.session.client);
    this.stop.signal.addEventListener('abort', unwatch);
    this.model.start();
  }

  async close(): Promise<void> {
    this.stop.abort();
    await this.model.close();
  }

  get connection(): ConnectionText {
    const { connection } = this.model.getSnapshot();
    if (connection.state !== 'connected') {
      const text = connection.state === 'ended' ? 'disconnected' : `${connection.state}…`;
      return { text, short: text, isGood: false };
    }
    const server = printable(connection.server);
    const node = printable(this.nodes.of(connection.server) ?? '');
    return { text: `${node} ${server}`.trim(), short: node || server, isGood: true };
  }

  /** Loads more of the list of conversations, if there is more. */
  async loadMore(): Promise<void> {
    if (this.loadingMore || !this.model.getSnapshot().hasMore) return;
    this.loadingMore = true;
    try {
      await this.model.loadMore();
      this.loadingMore = false;
    } catch (error) {
      // The next connection resets `loadingMore`, and so allows another attempt.
      if (!this.stop.signal.aborted) this.parts.onProblem(error);
    }
  }

  /** Runs an action that ends the login. Throws what the action throws. */
  async leave(action: () => Promise<void>): Promise<void> {
    this.leaving = true;
    try {
      await action();
      this.end(undefined);
    } finally {
      this.leaving = false;
    }
  }

  private changed(): void {
    const { connection } = this.model.getSnapshot();
    if (connection.state === 'connected') {
      this.loadingMore = false;
      void this.nodes.ask(connection.server, this.stop.signal);
    }
    if (connection.state === 'ended' && !this.leaving) this.end(connection.error);
    this.parts.redraw();
  }

  private end(error: ClientError | undefined): void {
    if (this.over) return;
    this.over = true;
    this.parts.onOver(error);
  }
}

/** The ids of the nodes by address. Each address is requested once. */
class NodeNames {
  private readonly names = new Map<string, string>();
  private readonly asked = new Set<string>();

  constructor(
    private readonly client: ChatClient,
    private readonly onFound: () => void,
  ) {}

  /** Undefined if unknown. */
  of(server: string): string | undefined {
    return this.names.get(server);
  }

  /** To be called when a server is in use. */
  async ask(server: string, signal: AbortSignal): Promise<void> {
    if (this.asked.has(server)) return;
    this.asked.add(server);
    try {
      const { nodes, nodeId } = await this.client.status({ signal });
      for (const { id, serverAddress } of nodes) this.names.set(serverAddress, id);
      // A single server may be reached under another address than its own.
      if (nodes.length === 1) this.names.set(server, nodeId);
      this.onFound();
    } catch (error) {
      this.asked.delete(server);
      if (!signal.aborted && !(error instanceof ClientError)) throw error;
    }
  }
}
