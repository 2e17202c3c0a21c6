import { Code, ConnectError, createRouterTransport } from '@connectrpc/connect';
import { expect, it, onTestFinished } from 'vitest';
import { ErrorInfoSchema } from '../../../src/api/google/rpc/error_details_pb.js';
import { AccountService } from '../../../src/api/holdfast/v1/account_pb.js';
import { ClusterService } from '../../../src/api/holdfast/v1/cluster_pb.js';
import { ConversationService } from '../../../src/api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../../src/api/holdfast/v1/message_pb.js';
import { SessionService } from '../../../src/api/holdfast/v1/session_pb.js';
import { ChatClient } from '../../../src/client/chat-client.js';
import type { SavedSession } from '../../../src/client/types.js';
import { eventually } from '../../../harness/deadline.js';
import { App, type AppDependencies } from './app.js';
import { sharedList } from './use-live-list.js';
import { noOfflineStorage } from './storage/offline-cache.js';
import { PageOutbox } from './storage/page-outbox.js';
import { localStore } from '../browser/page-storage.js';
import { t } from '../i18n/translate.js';
import type { LoginStorage } from './storage/login-storage.js';
import { CspBlockedNodes } from './csp-blocked-nodes.js';

/** In memory, until there is another one. */
class PageLoginStorage implements LoginStorage {
  private saved: SavedSession | undefined;
  private kept: LoginStorage | undefined;

  constructor(public lasts = true) {}

  async keepIn(storage: LoginStorage): Promise<void> {
    this.lasts = true;
    if (this.saved) await storage.save(this.saved);
    this.kept = storage;
  }

  async load(): Promise<SavedSession | undefined> {
    return this.kept ? this.kept.load() : this.saved;
  }

  async save(saved: SavedSession): Promise<void> {
    this.saved = saved;
    await this.kept?.save(saved);
  }

  keepServers(): Promise<void> {
    return Promise.resolve();
  }

  async clear(): Promise<void> {
    this.saved = undefined;
    await this.kept?.clear();
  }

  remembered(): Promise<string> {
    return Promise.resolve('');
  }

  remember(): Promise<void> {
    return Promise.resolve();
  }
}

function refusal(code: Code, reason: string): ConnectError {
  return new ConnectError(reason, code, undefined, [
    { desc: ErrorInfoSchema, value: { reason, domain: 'holdfast' } },
  ]);
}

const over = refusal(Code.Unauthenticated, 'SESSION_ENDED');

/** One server, whose sessions end when the test says so. */
class Server {
  logins = 0;
  /** How often a browser has ended its notifications by itself. */
  endedPushes = 0;
  /** How often a browser has removed what it has kept of conversations. */
  forgotten = 0;
  /** The accounts whose chosen files a tab has removed. */
  readonly unchosen: string[] = [];
  /** Before a session is ended. */
  loggingOut: () => void | Promise<void> = () => undefined;
  /** Before an account is deleted. */
  deleting: () => void | Promise<void> = () => undefined;
  private readonly enders = new Set<() => void>();

  /** Every session that is open now. */
  end(): void {
    for (const ender of this.enders) ender();
  }

  readonly createTransport = () =>
    createRouterTransport(({ service }) => {
      service(AccountService, {
        deleteAccount: async () => {
          await this.deleting();
          return {};
        },
      });
      service(SessionService, {
        login: ({ username }) => {
          this.logins += 1;
          const account = { id: `id of ${username}`, username };
          return { token: `token ${this.logins}`, account, webServers: ['https://a'] };
        },
        logout: async () => {
          await this.loggingOut();
          return {};
        },
        listSessions: () => ({}),
      });
      service(ConversationService, { listConversations: () => ({}) });
      service(MessageService, { subscribe: () => this.stream() });
      service(ClusterService, { getStatus: () => ({}) });
    });

  private async *stream() {
    const ended = new Promise<void>((resolve) => this.enders.add(resolve));
    yield { event: { case: 'heartbeat' as const, value: {} }, resumeToken: 't' };
    await ended;
    throw over;
  }
}

/** Tabs that hear each other, as those of one browser. */
class Tabs {
  private readonly listeners: ((event: MessageEvent) => void)[] = [];

  /** One of them. */
  readonly add = (): AppDependencies['tabs'] => {
    const own: ((event: MessageEvent) => void)[] = [];
    return {
      postMessage: (data: unknown) => {
        const others = this.listeners.filter((listener) => !own.includes(listener));
        for (const listener of others) listener(new MessageEvent('message', { data }));
      },
      addEventListener: (_: string, listener: unknown) => {
        own.push(listener as (event: MessageEvent) => void);
        this.listeners.push(listener as (event: MessageEvent) => void);
      },
    };
  };
}

/** A tab's page; tabs that are given the same store belong to one browser, and hear nothing of each other unless told. */
function open(server: Server, store: LoginStorage = new PageLoginStorage(), tabs = new Tabs().add()) {
  const { createTransport } = server;
  const app = new App({
    createClient: (servers, onServers) =>
      ChatClient.create({ servers, createTransport, addresses: 'web', onServers }),
    nodes: new CspBlockedNodes({
      keep: async () => Promise.resolve(),
      origin: 'https://a',
      loaded: Promise.resolve(undefined),
      now: () => Promise.resolve(undefined),
    }),
    origin: 'https://a',
    loginStorage: Promise.resolve(store),
    outbox: () => Promise.resolve(new PageOutbox(undefined)),
    kept: {
      ...noOfflineStorage,
      clear: () => {
        server.forgotten += 1;
        return Promise.resolve();
      },
    },
    outboxFiles: () => ({ upload: () => expect.unreachable(), remove: () => expect.unreachable() }),
    forgetChosen: (accountId) => Promise.resolve(void server.unchosen.push(accountId)),
    endPush: () => {
      server.endedPushes += 1;
      return Promise.resolve();
    },
    tabs,
    localStore,
    deviceName: 'test',
  });
  const connected = () =>
    eventually('it is connected', () => {
      const state = app.getSnapshot();
      return state.kind === 'open' && state.open.model.getSnapshot().connection.state === 'connected';
    });
  onTestFinished(async () => {
    const state = app.getSnapshot();
    if (state.kind === 'open') await app.logOut();
  });
  return { app, connected };
}

const ann = { username: 'ann', password: 'correct horse' };
const kind = (app: App) => app.getSnapshot().kind;

it('says that what the browser keeps can not be read, and goes on when it can', async () => {
  const store = new PageLoginStorage();
  const load = store.load.bind(store);
  store.load = () => Promise.reject(new Error('the disk is broken'));
  const { app } = open(new Server(), store);
  await app.start();
  expect(app.getSnapshot()).toMatchObject({ kind: 'broken' });
  expect(JSON.stringify(app.getSnapshot())).toContain('the disk is broken');
  store.load = load;
  await app.reopen();
  expect(app.getSnapshot()).toEqual({ kind: 'welcome', notice: '', username: '' });
});

it('ends with the session, and says so', async () => {
  const server = new Server();
  const store = new PageLoginStorage();
  const { app, connected } = open(server, store);
  await app.start();
  await app.logIn(ann);
  await connected();
  server.end();
  await eventually('it has ended', () => kind(app) === 'welcome');
  const notice = t('app.sessionEnded');
  expect(app.getSnapshot()).toEqual({ kind: 'welcome', notice, username: 'ann' });
  expect(await store.load()).toBeUndefined();
});

it('leaves the later login of another tab alone when its own session ends', async () => {
  const server = new Server();
  const store = new PageLoginStorage();
  const { app, connected } = open(server, store);
  await app.logIn(ann);
  await connected();
  const later: SavedSession = {
    username: 'ann',
    accountId: 'id of ann',
    token: 'of another tab',
    servers: ['https://a'],
  };
  await store.save(later);
  server.end();
  await eventually('it has ended', () => kind(app) === 'welcome');
  expect(await store.load()).toEqual(later);
});

it('follows the logging in and out of other tabs', async () => {
  const server = new Server();
  const store = new PageLoginStorage();
  const [here, there] = [open(server, store), open(server, store)];
  await there.app.logIn(ann);
  await here.app.start();
  await here.connected();
  const { app } = here;
  const before = app.getSnapshot();
  await app.start();
  expect(app.getSnapshot()).toBe(before);
  await there.app.logOut();
  await app.start();
  const notice = t('app.loggedOutElsewhere');
  expect(app.getSnapshot()).toEqual({ kind: 'welcome', notice, username: '' });
});

it('tells of a logout as such in every tab, though the session ends before the answer', async () => {
  const server = new Server();
  const store = new PageLoginStorage();
  const { add } = new Tabs();
  const [here, there] = [open(server, store, add()), open(server, store, add())];
  await here.app.logIn(ann);
  await there.app.start();
  await Promise.all([here.connected(), there.connected()]);
  server.loggingOut = async () => {
    const state = here.app.getSnapshot();
    server.end();
    await eventually('both know', () => {
      const knows = state.kind === 'open' && state.open.session.ended !== undefined;
      return knows && kind(there.app) === 'welcome';
    });
  };
  await here.app.logOut();
  const [notice, elsewhere] = [t('app.loggedOut'), t('app.loggedOutElsewhere')];
  expect(here.app.getSnapshot()).toEqual({ kind: 'welcome', notice, username: 'ann' });
  expect(there.app.getSnapshot()).toMatchObject({ kind: 'welcome', notice: elsewhere });
});

it('ends the notifications of the browser if no server knows that somebody has logged out', async () => {
  const server = new Server();
  const { app, connected } = open(server);
  await app.logIn(ann);
  await connected();
  server.loggingOut = () => {
    throw refusal(Code.Internal, 'INTERNAL');
  };
  await app.logOut();
  expect(JSON.stringify(app.getSnapshot())).toContain(t('app.loggedOutHere'));
  expect(server.endedPushes).toBe(1);
});

it('stops the shared lists after a sign-out that no server has confirmed', async () => {
  const server = new Server();
  const { app, connected } = open(server);
  await app.logIn(ann);
  await connected();
  const state = app.getSnapshot();
  if (state.kind !== 'open') throw new Error('not signed in');
  let loads = 0;
  const list = sharedList(state.open, { load: () => Promise.resolve([(loads += 1)]), changed: () => false });
  await list.load();
  server.loggingOut = () => {
    throw refusal(Code.Internal, 'INTERNAL');
  };
  await app.logOut();
  const before = loads;
  await list.load();
  expect(loads).toBe(before);
});

it('tells of a deleted account as such, though its session ends before the answer', async () => {
  const server = new Server();
  const { app, connected } = open(server);
  await app.logIn(ann);
  await connected();
  server.deleting = async () => {
    const state = app.getSnapshot();
    server.end();
    await eventually('the page knows', () => state.kind === 'open' && state.open.session.ended !== undefined);
  };
  await app.deleteAccount(ann.password);
  const notice = t('app.accountDeleted', { username: 'ann' });
  expect(app.getSnapshot()).toEqual({ kind: 'welcome', notice, username: '' });
});

it('ends with a session that ended while the account could not be deleted', async () => {
  const server = new Server();
  const { app, connected } = open(server);
  await app.logIn(ann);
  await connected();
  const state = app.getSnapshot();
  server.deleting = () => {
    throw refusal(Code.PermissionDenied, 'PASSWORD_WRONG');
  };
  await expect(app.deleteAccount('a wrong one')).rejects.toThrow();
  expect(app.getSnapshot()).toBe(state);
  server.deleting = () => {
    throw over;
  };
  await expect(app.deleteAccount(ann.password)).rejects.toThrow();
  await eventually('it has ended', () => kind(app) === 'welcome');
});

it('continues the login that the browser has, though its storage opens late', async () => {
  const server = new Server();
  const [browser, page] = [new PageLoginStorage(), new PageLoginStorage(false)];
  const before = open(server, browser);
  await before.app.logIn(ann);
  const { app, connected } = open(server, page);
  await app.start();
  expect(kind(app)).toBe('welcome');
  // What was read stays there for this login.
  expect(server.forgotten).toBe(0);
  await app.changeStorage(async () => page.keepIn(browser));
  await connected();
  expect(server.logins).toBe(1);
});

it('gives the browser the login of a page that began without its storage', async () => {
  const [browser, page] = [new PageLoginStorage(), new PageLoginStorage()];
  const { app, connected } = open(new Server(), page);
  await app.logIn(ann);
  await connected();
  const before = app.getSnapshot();
  await app.changeStorage(async () => page.keepIn(browser));
  expect(app.getSnapshot()).toBe(before);
  expect(await browser.load()).toMatchObject({ username: 'ann' });
  await app.logOut();
  expect(await browser.load()).toBeUndefined();
});

it.each(['logOut', 'deleteAccount'] as const)('removes the chosen files of all tabs at %s', async (end) => {
  const [server, store, tabs] = [new Server(), new PageLoginStorage(), new Tabs()];
  const { app, connected } = open(server, store, tabs.add());
  open(server, store, tabs.add());
  await app.logIn(ann);
  await connected();
  await app[end](ann.password);
  expect(server.unchosen).toEqual(['id of ann', 'id of ann']);
});

it("removes the sidebar's stored state when the user signs out", async () => {
  const { app, connected } = open(new Server());
  await app.start();
  await app.logIn(ann);
  await connected();
  const keys = ['sections', 'seen-mentions'].map((name) => `holdfast/${name}/id of ann`);
  for (const key of keys) localStore.setItem(key, '{}');
  await app.logOut();
  expect(keys.map((key) => localStore.getItem(key))).toEqual([null, null]);
});
