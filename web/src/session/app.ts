import {
  isStep,
  type ChatClient,
  type DeviceInfo,
  type Login,
  type LoginAttempt,
  type LoginStep,
} from '../../../src/client/chat-client.js';
import { ChatModel } from '../../../src/client/chat-model.js';
import { ChatSession } from '../../../src/client/chat-session.js';
import { ClientError } from '../../../src/client/client-error.js';
import { parseCache, type CachedChat, type CacheStore } from '../../../src/client/cache/cached-chat.js';
import { Observable } from '../../../src/client/async/observable.js';
import type { SavedSession, SessionIdentity } from '../../../src/client/types.js';
import { nextTask } from '../browser/next-task.js';
import type { OutboxFiles } from '../../../src/client/outbox/outbox-files.js';
import type { SentStorage } from '../../../src/client/rewind/sent-storage.js';
import { Deletions } from './deletions.js';
import { deviceId } from './device-id.js';
import { Drafts } from './drafts/drafts.js';
import { rewindDrafts } from './drafts/rewind-drafts.js';
import { accountKeys } from './storage/account-keys.js';
import type { OfflineStorage } from './storage/offline-cache.js';
import { withLastPosition } from './storage/last-position.js';
import type { PageOutbox } from './storage/page-outbox.js';
import type { PageStorage } from '../browser/page-storage.js';
import type { CspBlockedNodes } from './csp-blocked-nodes.js';
import type { LoginStorage } from './storage/login-storage.js';
import { forgetShared } from '../browser/shared-content.js';
import { askToReauthenticate } from './reauthentication.js';
import { t } from '../i18n/translate.js';
import { closeSharedLists } from './shared-lists.js';

/** A login, and everything that the page needs for it. */
export type OpenSession = {
  /** Increases with each login, and each time that the session is opened again. */
  readonly number: number;
  /** The user has just logged in here. False after a reload, and in other tabs. */
  readonly isNewLogin: boolean;
  readonly saved: SessionIdentity;
  readonly session: ChatSession;
  readonly model: ChatModel;
  /** Where the outbox is stored. */
  readonly storage: PageOutbox;
  readonly deletions: Deletions;
  readonly drafts: Drafts;
};

export type AppState =
  | { readonly kind: 'starting' }
  | {
      readonly kind: 'welcome';
      /** Why this page is shown. Empty at the first visit. */
      readonly notice: string;
      /** Initial value of the field. */
      readonly username: string;
      /** The password was right, and the login needs something more. */
      readonly step?: LoginStep;
    }
  | { readonly kind: 'open'; readonly open: OpenSession }
  /** The stored data can't be read. */
  | { readonly kind: 'broken'; readonly message: string };

export type Credentials = {
  readonly username: string;
  readonly password: string;
  /** An invitation for a new account, if the service needs one. */
  readonly invitation?: string;
};

/** What completes a login: see `LoginAttempt`. */
export type TwoFactorResponse = Omit<
  LoginAttempt,
  'username' | 'password' | keyof DeviceInfo | 'remembered' | 'pageHost'
>;

/** Shows new recovery codes. Resolves once the person has kept them. */
export type ShowCodes = (codes: readonly string[]) => Promise<void>;

/** The encryption keys in this browser. They last as long as a session. */
export interface SessionKeys {
  open(client: ChatClient, accountId: string): void;
  close(client: ChatClient): void;
  /** Deletes the secrets of all accounts. Of one that has signed out on purpose, it also deletes whom it trusts. */
  forget(signedOutId?: string): Promise<void>;
}

export type AppDependencies = {
  /** `onServers` receives the servers to store. */
  readonly createClient: (
    servers: readonly string[],
    onServers: (servers: readonly string[]) => void,
  ) => ChatClient;
  readonly nodes: CspBlockedNodes;
  /** Origin from which the page was loaded. */
  readonly origin: string;
  readonly loginStorage: Promise<LoginStorage>;
  readonly outbox: (accountId: string, onChange: () => void) => Promise<PageOutbox>;
  readonly kept: OfflineStorage;
  /** Default: memory. */
  readonly sent?: (accountId: string) => SentStorage;
  /** Uploads the files of the outbox. */
  readonly outboxFiles: (client: ChatClient) => OutboxFiles;
  /** Removes the files and recordings that an account has chosen and not sent. */
  readonly forgetChosen: (accountId: string) => Promise<void>;
  /** Ends notifications while the page is closed. */
  readonly endPush: () => Promise<void>;
  /** Default: encrypted conversations can't be used. */
  readonly keys?: SessionKeys;
  /** A channel to the other tabs of this browser. */
  readonly tabs: Pick<BroadcastChannel, 'postMessage' | 'addEventListener'>;
  readonly localStore: PageStorage;
  readonly deviceName: string;
};

/** Number of messages and conversations per request. */
const pageSize = 100;
const windowSize = 400;

const serversKey = 'holdfast/servers';

type TabNote =
  | { readonly type: 'session' }
  /** A tab is logging out, so the other tabs should not report the end of the session as an error. */
  | { readonly type: 'leaving'; readonly accountId: string }
  /** The drafts of an account were removed. Each tab has chosen files of its own to remove. */
  | { readonly type: 'cleared'; readonly accountId: string }
  | { readonly type: 'outbox'; readonly accountId: string };

/**
 * The state of the whole page: whether somebody is logged in. Synchronised with the other tabs of the
 * browser.
 */
export class App {
  private readonly view = new Observable(() => this.state);
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;
  private state: AppState = { kind: 'starting' };
  private deleting = false;
  /** The session that this tab is ending. The tab reports this itself. */
  private leaving: OpenSession | undefined;
  /** The session that another tab is ending. */
  private leftElsewhere: OpenSession | undefined;
  private opened = 0;
  /**
   * The logins with their tokens. They are private, so that no code can reach them through the components,
   * none of which needs a token.
   */
  readonly #logins = new WeakMap<OpenSession, SavedSession>();
  readonly #parts: AppDependencies;
  /** Sessions are opened and closed one after the other. */
  private turn: Promise<unknown> = Promise.resolve();

  /** Nodes that the page's security policy does not allow yet. */
  readonly nodes: CspBlockedNodes;

  constructor(parts: AppDependencies) {
    this.#parts = parts;
    this.nodes = parts.nodes;
    parts.tabs.addEventListener('message', ({ data }: MessageEvent<TabNote>) => {
      if (data.type === 'session') void this.start();
      else if (data.type === 'leaving') this.expectEnd(data.accountId);
      else if (data.type === 'cleared') this.forgetChosen(data.accountId);
      else void this.takeOver(data.accountId);
    });
  }

  /** Continues the login that the browser has stored. */
  async start(): Promise<void> {
    await this.inTurn(async () => {
      const saved = await this.load();
      const { state } = this;
      if (saved === 'unreadable') return;
      if (!saved) {
        if ((await this.#parts.loginStorage).lasts) void this.forget();
        void this.forgetKeys();
        const notice = state.kind === 'open' ? t('app.loggedOutElsewhere') : '';
        const leaving = state.kind === 'open' && state.open === this.leaving;
        if (state.kind !== 'welcome' && !leaving)
          await this.become({ kind: 'welcome', notice, username: '' });
        return;
      }
      const same = state.kind === 'open' && this.tokenOf(state.open) === saved.token;
      if (!same) await this.open(saved);
    });
  }

  /**
   * Runs `change` while no session is being opened or closed. Then continues the login and sends the messages that the new
   * storage has.
   */
  async changeStorage(change: () => Promise<void>): Promise<void> {
    await this.inTurn(change);
    this.#parts.tabs.postMessage({ type: 'session' } satisfies TabNote);
    await this.start();
    await this.refresh();
  }

  private async load(): Promise<SavedSession | undefined | 'unreadable'> {
    try {
      return await (await this.#parts.loginStorage).load();
    } catch (error) {
      await this.becomeBroken(error);
      return 'unreadable';
    }
  }

  /** Creates a client for calls without a login. The node from which the page was loaded may be down. */
  createStranger(): ChatClient {
    const { createClient, origin } = this.#parts;
    return createClient([origin, ...this.knownServers()], (servers) => this.keepServers(servers));
  }

  /** Logs in, or shows what the login still needs. Throws ClientError. */
  async logIn({ username, password }: Credentials): Promise<void> {
    const remembered = await (await this.#parts.loginStorage).remembered(username);
    await this.attempt({ username, password, remembered });
  }

  /** Completes a login. Throws ClientError. */
  async answerStep(answer: TwoFactorResponse, showCodes?: ShowCodes): Promise<void> {
    await this.attempt(answer, showCodes);
  }

  /** Begins again with the password. */
  async leaveStep(): Promise<void> {
    const { state } = this;
    const username = state.kind === 'welcome' ? (state.step?.username ?? '') : '';
    if (state.kind === 'welcome') await this.become({ kind: 'welcome', notice: '', username });
  }

  /** How this browser is listed, and recognised. */
  get device(): DeviceInfo {
    const { deviceName, localStore } = this.#parts;
    return { deviceName, deviceId: deviceId(localStore) };
  }

  private async attempt(attempt: Omit<LoginAttempt, keyof DeviceInfo>, showCodes?: ShowCodes): Promise<void> {
    const pageHost = new URL(this.#parts.origin).hostname;
    const outcome = await this.createStranger().attemptLogIn({ ...attempt, ...this.device, pageHost });
    if (!isStep(outcome)) return this.enter(outcome, showCodes);
    return this.become({ kind: 'welcome', notice: '', username: outcome.username, step: outcome });
  }

  /** Throws ClientError. */
  async signUp(credentials: Credentials): Promise<void> {
    await this.enter(await this.createStranger().signUp({ ...credentials, ...this.device }));
  }

  /** Ends the session, in this browser even if no server answers. Removes drafts, but keeps unsent messages. */
  async logOut(): Promise<void> {
    const { state } = this;
    if (state.kind !== 'open') return;
    const { session, deletions, saved } = state.open;
    this.leaving = state.open;
    this.#parts.tabs.postMessage({ type: 'leaving', accountId: saved.accountId } satisfies TabNote);
    await deletions.flush();
    if (session.outbox.changes.length > 0) await session.outbox.finish(3_000);
    let notice = t('app.loggedOut');
    try {
      await session.client.logOut({ patience: 3_000 });
    } catch {
      notice = t('app.loggedOutHere');
      void this.#parts.endPush().catch(() => undefined);
    }
    this.clearDrafts(state.open);
    await this.leave(state.open, notice, saved.username);
    await this.forgetKeys(saved.accountId);
  }

  /** Deletes the account permanently, and all its data in this browser. Throws ClientError. */
  async deleteAccount(password: string): Promise<void> {
    const { state } = this;
    if (state.kind !== 'open') return;
    const { session, saved } = state.open;
    // The session ends before the answer arrives. This must not be reported as an error.
    this.deleting = true;
    try {
      await session.client.deleteAccount(password);
      for (const { key } of [...session.outbox.entries, ...session.outbox.changes])
        await session.outbox.drop(key);
      this.clearDrafts(state.open);
      await this.leave(state.open, t('app.accountDeleted', { username: saved.username }), '');
      await this.forgetKeys(saved.accountId);
    } finally {
      this.deleting = false;
      if (session.ended) await this.ended(state.open, session.ended);
    }
  }

  private clearDrafts({ drafts, session, saved: { accountId } }: OpenSession): void {
    session.sent.clear();
    drafts.clear();
    for (const key of Object.values(accountKeys(accountId))) this.#parts.localStore.removeItem(key);
    this.forgetChosen(accountId);
    this.#parts.tabs.postMessage({ type: 'cleared', accountId } satisfies TabNote);
  }

  /** Nothing waits for it, because its code may have to be loaded. */
  private forgetChosen(accountId: string): void {
    this.#parts.forgetChosen(accountId).catch(() => undefined);
  }

  /** Closes the session and opens it again. */
  async reopen(): Promise<void> {
    const { state } = this;
    if (state.kind === 'open') await this.inTurn(() => this.openAgain(state.open));
    else await this.start();
  }

  private async openAgain(before: OpenSession): Promise<void> {
    const saved = this.#logins.get(before);
    if (saved) await this.open(saved);
  }

  private tokenOf(open: OpenSession): string | undefined {
    return this.#logins.get(open)?.token;
  }

  private async enter({ saved, remembered, recoveryCodes }: Login, showCodes?: ShowCodes): Promise<void> {
    const { loginStorage } = this.#parts;
    if (remembered !== '') await (await loginStorage).remember(saved.username, remembered);
    if (recoveryCodes.length > 0) await showCodes?.(recoveryCodes);
    await this.take(saved);
  }

  /** Continues with a new login. */
  async take(saved: SavedSession): Promise<void> {
    await this.inTurn(async () => {
      await (await this.#parts.loginStorage).save(saved);
      this.#parts.tabs.postMessage({ type: 'session' } satisfies TabNote);
      await this.open(saved, { isNewLogin: true });
    });
  }

  /** The servers of the last login in this browser. */
  private knownServers(): readonly string[] {
    return JSON.parse(this.#parts.localStore.getItem(serversKey) ?? '[]') as readonly string[];
  }

  private keepServers(servers: readonly string[]): void {
    this.#parts.localStore.setItem(serversKey, JSON.stringify(servers));
  }

  private async open(saved: SavedSession, { isNewLogin = false } = {}): Promise<void> {
    const { createClient, origin, loginStorage, tabs, outbox, localStore } = this.#parts;
    const { accountId } = saved;
    const client = createClient([origin, ...saved.servers], (servers) => {
      this.keepServers(servers);
      void loginStorage.then((kept) => kept.keepServers(accountId, servers));
    });
    try {
      const storage = await outbox(accountId, () => {
        tabs.postMessage({ type: 'outbox', accountId } satisfies TabNote);
      });
      const [session, kept] = await Promise.all([
        ChatSession.open({
          client,
          saved,
          storage,
          sent: storage.getSnapshot().lasts ? this.#parts.sent?.(accountId) : undefined,
          files: this.#parts.outboxFiles,
          onProofNeeded: askToReauthenticate,
        }),
        this.remember(accountId),
      ]);
      this.#parts.keys?.open(session.client, accountId);
      const model = this.modelOf(session, kept);
      const deletions = new Deletions(
        session.client,
        session.outbox,
        localStore,
        `holdfast/deletions/${accountId}`,
      );
      this.opened += 1;
      const open = {
        number: this.opened,
        isNewLogin,
        saved: session.saved,
        session,
        model,
        storage,
        deletions,
        drafts: new Drafts(accountId, localStore),
      };
      rewindDrafts(open.drafts, client.rewinds.generation);
      client.rewinds.subscribe(({ generation }) => rewindDrafts(open.drafts, generation));
      this.#logins.set(open, saved);
      await this.become({ kind: 'open', open });
      session.onEnded((error) => void this.ended(open, error));
      model.start();
      deletions.start();
    } catch (error) {
      await this.becomeBroken(error);
    }
  }

  private modelOf(session: ChatSession, kept: Awaited<ReturnType<App['remember']>>): ChatModel {
    const options = { pageSize, windowSize, groups: true, threads: true, giveWay: nextTask };
    try {
      return new ChatModel(session, { ...options, ...kept });
    } catch {
      // Another version of the page has kept it in another form. It is replaced as soon as the servers answer.
      return new ChatModel(session, { ...options, texts: kept.texts });
    }
  }

  /** What this browser has kept of an account, and where it keeps more. */
  private async remember(accountId: string): Promise<{ texts?: CacheStore; kept?: CachedChat | undefined }> {
    const texts = await this.#parts.kept.open(accountId);
    if (!texts) return {};
    try {
      return { texts, kept: withLastPosition(parseCache(await texts.load())) };
    } catch {
      // It is damaged, and replaced as soon as the servers answer.
      return { texts };
    }
  }

  /** Removes everything that was kept of an account, and what another app has shared for it. */
  private async forget(): Promise<void> {
    await this.#parts.kept.clear().catch(() => undefined);
    await forgetShared().catch(() => undefined);
  }

  /** Does nothing if somebody has signed in meanwhile. Each start without a login repeats it, in case it was cut short. */
  private async forgetKeys(signedOutId?: string): Promise<void> {
    await this.inTurn(async () => {
      const store = await this.#parts.loginStorage;
      try {
        if (store.lasts && !(await store.load())) await this.#parts.keys?.forget(signedOutId);
      } catch {
        if (this.state.kind === 'welcome') await this.become({ ...this.state, notice: t('keys.notDeleted') });
      }
    });
  }

  private async becomeBroken(error: unknown): Promise<void> {
    const detail = error instanceof Error ? error.message : String(error);
    await this.become({ kind: 'broken', message: t('app.unreadable', { detail }) });
  }

  private async ended(open: OpenSession, error: ClientError): Promise<void> {
    if (this.deleting || open === this.leaving) return;
    // Servers don't say why a session has ended, because they delete all its data.
    const news = error.reason === 'SESSION_EXPIRED' ? t('app.sessionExpired') : t('app.sessionEnded');
    const notice = open === this.leftElsewhere ? t('app.loggedOutElsewhere') : news;
    await this.leave(open, notice, open.saved.username);
    await this.forgetKeys();
  }

  /** `open`: the session that has ended. A later login from another tab stays. */
  private async leave(open: OpenSession, notice: string, username: string): Promise<void> {
    await this.inTurn(async () => {
      const { state } = this;
      const token = this.tokenOf(open);
      if (state.kind !== 'open' || this.tokenOf(state.open) !== token) return;
      const store = await this.#parts.loginStorage;
      if ((await store.load())?.token === token) {
        await store.clear();
        await this.forget();
      }
      await this.become({ kind: 'welcome', notice, username });
      this.#parts.tabs.postMessage({ type: 'session' } satisfies TabNote);
    });
  }

  /** All changes of the state go through this method. */
  private async become(state: AppState): Promise<void> {
    const before = this.state;
    this.state = state;
    this.view.changed();
    if (before.kind !== 'open') return;
    before.open.deletions.close();
    closeSharedLists(before.open.model);
    await before.open.model.close();
    this.#parts.keys?.close(before.open.session.client);
  }

  private expectEnd(accountId: string): void {
    const { state } = this;
    if (state.kind === 'open' && state.open.saved.accountId === accountId) this.leftElsewhere = state.open;
  }

  private async takeOver(accountId: string): Promise<void> {
    const { state } = this;
    if (state.kind === 'open' && state.open.saved.accountId === accountId) {
      await state.open.session.outbox.refresh();
    }
  }

  /** Called when the tab becomes visible. Sends messages that a closed tab has left. */
  async refresh(): Promise<void> {
    const { state } = this;
    if (state.kind === 'open') await state.open.session.outbox.refresh();
  }

  private async inTurn(action: () => Promise<void>): Promise<void> {
    const result = this.turn.then(action);
    this.turn = result.catch(() => undefined);
    await result;
  }
}
