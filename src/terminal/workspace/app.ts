import { FileCopies } from '../../client-node/file-copies.js';
import { OutboxFolder } from '../../client-node/outbox-folder.js';
import { SentFolder } from '../../client-node/sent-folder.js';
import type { ChatClient } from '../../client/chat-client.js';
import { ChatSession } from '../../client/chat-session.js';
import type { ClientError } from '../../client/client-error.js';
import { grpcFiles } from '../../client/files/grpc-file-transfer.js';
import { PersistedFiles } from '../../client/outbox/outbox-files.js';
import type { Rewind, SavedSession } from '../../client/types.js';
import type { Key } from '../input/key-parser.js';
import { LoginPage } from '../login/login-page.js';
import type { Logins } from '../login/logins.js';
import { clustersOf } from '../render/text.js';
import { sentence } from '../widgets/form.js';
import type { MessageRunner } from './message-alerts.js';
import { Workspace } from './workspace.js';

/** Milliseconds after which an interrupted upload counts as failed, and its message waits. */
const patience = 5_000;
/** Milliseconds after which messages are shown as still being decrypted. */
const decryptionTimeout = 1_500;

export type AppDependencies = {
  readonly logins: Logins;
  readonly size: () => { readonly columns: number; readonly rows: number };
  readonly quit: () => void;
  readonly ring: () => void;
  /** A command for messages of which the person is notified. */
  readonly runnerFor: ((saved: SavedSession) => MessageRunner) | undefined;
};

export type Unsent = {
  /** Number of messages that the next start sends. */
  readonly waiting: number;
  /** Number of edits, deletions and reactions in the outbox. */
  readonly changes: number;
  /** New texts of sent messages. They are kept nowhere. */
  readonly lostEdits: readonly string[];
};

/**
 * The full-screen client: the login page, then the workspace, then the login page again. Its snapshot changes with each
 * redraw.
 */
export class App {
  workspace: Workspace | undefined;
  login: LoginPage | undefined;
  private version = 0;
  private readonly listeners = new Set<() => void>();
  private scheduled = false;
  private closed = false;

  constructor(private readonly parts: AppDependencies) {}

  get size(): { readonly columns: number; readonly rows: number } {
    return this.parts.size();
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => {
      this.listeners.delete(listener);
    };
  };

  readonly getSnapshot = (): number => this.version;

  /** Opens the workspace if the person is logged in, else the login page. Throws StateError. */
  async start(): Promise<void> {
    const saved = await this.parts.logins.find();
    if (saved) await this.openWorkspace(saved);
    else this.showLogin(this.parts.logins.wanted ?? '', undefined, undefined);
  }

  onKey(key: Key): void {
    // Fast typing arrives as one text, but each character can change what the next one means.
    const keys =
      key.type === 'text' ? clustersOf(key.text).map((text) => ({ type: 'text' as const, text })) : [key];
    for (const one of keys) {
      if (this.workspace) this.workspace.onKey(one);
      else this.login?.onKey(one);
    }
  }

  /** Redraws once for all changes of one turn. */
  readonly redraw = (): void => {
    if (this.scheduled) return;
    this.scheduled = true;
    // Waits until all received data is handled, so that many changes cause few redraws.
    setImmediate(() => {
      this.scheduled = false;
      this.version += 1;
      for (const listener of [...this.listeners]) listener();
    });
  };

  /** Drafts and unsent messages are saved. Returns what has reached no server. Idempotent. */
  async close(): Promise<Unsent> {
    this.closed = true;
    const { workspace } = this;
    this.workspace = undefined;
    await workspace?.close();
    return {
      waiting: workspace?.waiting ?? 0,
      changes: workspace?.unsavedChanges ?? 0,
      lostEdits: workspace?.lostEdits ?? [],
    };
  }

  private showLogin(
    username: string,
    why: string | undefined,
    servers: readonly string[] | undefined,
    rewind?: Rewind,
  ): void {
    const { logins } = this.parts;
    this.login = new LoginPage(
      {
        client: logins.anonymous(servers, rewind),
        deviceName: logins.deviceName,
        program: logins.program,
        redraw: this.redraw,
        requireWritable: (name) => logins.requireWritable(name),
        onLoggedIn: async (saved) => {
          await logins.remember(saved);
          await this.openWorkspace(saved);
        },
      },
      username,
      why,
    );
    this.redraw();
  }

  private async openWorkspace(saved: SavedSession): Promise<void> {
    const { logins, size, quit, ring, runnerFor } = this.parts;
    const storage = new OutboxFolder(logins.stateFolder, saved.accountId);
    const copies = new FileCopies(logins.stateFolder, saved.accountId);
    const client = await logins.clientOf(saved);
    const files = (own: ChatClient) => new PersistedFiles(grpcFiles(own), copies, patience);
    const sent = new SentFolder(logins.stateFolder, saved.accountId);
    const session = await ChatSession.open({ client, saved, storage, sent, files });
    const onError = (error: unknown) =>
      this.workspace?.say(`Encryption failed on this device: ${sentence(error)}`, 'bad');
    logins.useEncryption(session.client, saved, { onError, timeout: decryptionTimeout });
    await copies.tidy(session.outbox.entries);
    if (this.closed) return;
    const workspace = new Workspace({
      session,
      logins,
      size,
      redraw: this.redraw,
      quit,
      ring,
      run: runnerFor?.(saved),
      onOver: (error) =>
        void this.leaveWorkspace(workspace, { ...saved, rewind: client.rewinds.latest }, error),
    });
    this.login = undefined;
    this.workspace = workspace;
    workspace.start();
    this.redraw();
  }

  private async leaveWorkspace(
    workspace: Workspace,
    saved: SavedSession,
    error: ClientError | undefined,
  ): Promise<void> {
    if (this.workspace !== workspace) return;
    this.workspace = undefined;
    this.showLogin(
      error ? saved.username : '',
      error && sentence(error),
      workspace.servers,
      error && saved.rewind,
    );
    await workspace.close();
    if (error) await this.parts.logins.forgetKeys(saved);
  }
}
