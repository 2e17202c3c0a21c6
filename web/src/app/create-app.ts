import { ChatClient } from '../../../src/client/chat-client.js';
import type { OutboxFiles } from '../../../src/client/outbox/outbox-files.js';
import { sessionKeys } from '../encryption/session-keys.js';
import { App } from '../session/app.js';
import { learnAddresses } from '../session/service-addresses.js';
import { DatabaseOutbox } from '../session/storage/database-outbox.js';
import { openDatabase, type HoldfastDatabase } from '../session/storage/database.js';
import { deviceName } from '../session/device-name.js';
import { OfflineCache, noOfflineStorage } from '../session/storage/offline-cache.js';
import { saveLastPosition } from '../session/storage/last-position.js';
import { DatabaseSent } from '../session/storage/database-sent.js';
import { loadRewind, rewindKey, saveRewind } from '../session/storage/stored-rewind.js';
import { PageOutbox } from '../session/storage/page-outbox.js';
import { localStore } from '../browser/page-storage.js';
import { userAgent } from '../browser/user-agent.js';
import { DatabaseLoginStorage } from '../session/storage/login-storage.js';
import { createTransport } from '../session/transport.js';
import { CspBlockedNodes, headersLoaded, headersNow, policyIn } from '../session/csp-blocked-nodes.js';

/**
 * Creates the app with the browser's storage. If the browser does not allow it, all data is lost when the
 * page closes.
 */
export function createApp(): App {
  let logins: DatabaseLoginStorage;
  const outboxes = new Map<string, { readonly outbox: PageOutbox; readonly onChange: () => void }>();
  const cache = isSecureContext ? new OfflineCache() : undefined;
  const onFull = cache && (async () => cache.eraseCopy());
  const keepIn = async (late: HoldfastDatabase): Promise<void> =>
    app.changeStorage(async () => {
      database = Promise.resolve(late);
      await logins.keepIn(late);
      for (const [accountId, { outbox, onChange }] of outboxes)
        await outbox.keepIn(new DatabaseOutbox(late, accountId, onChange, onFull));
    });
  let database: Promise<HoldfastDatabase | undefined> = openDatabase(undefined, keepIn).catch(
    () => undefined,
  );
  const headers = headersLoaded();
  const announced = headers.then(learnAddresses);
  const nodes = new CspBlockedNodes({
    origin: location.origin,
    loaded: headers.then(policyIn),
    now: async () => policyIn(await headersNow()),
    keep: async () => fetch('/'),
  });
  const app = new App({
    createClient: (servers, onServers) => {
      void nodes.check(servers);
      const client = ChatClient.create({
        servers,
        createTransport,
        WebSocket,
        addresses: 'web',
        rewind: loadRewind(),
        onRewind: saveRewind,
        onServers: (all) => {
          onServers(all);
          void nodes.check(all);
        },
      });
      // A first-time visitor knows no other node, and this one may be cut off.
      void announced.then((all) => client.extend(({ parts }) => parts.servers.learn(all)));
      return client;
    },
    nodes,
    origin: location.origin,
    loginStorage: database.then((kept) => (logins = new DatabaseLoginStorage(kept))),
    outbox: async (accountId, onChange) => {
      const kept = await database;
      // An outbox in memory survives logging out.
      const known = outboxes.get(accountId)?.outbox;
      const outbox = known ?? new PageOutbox(kept && new DatabaseOutbox(kept, accountId, onChange, onFull));
      outboxes.set(accountId, { outbox, onChange });
      return outbox;
    },
    kept: cache ?? noOfflineStorage,
    sent: (accountId) => new DatabaseSent(accountId),
    outboxFiles,
    forgetChosen: async (accountId) =>
      (await import('../files/upload/chosen-files-store.js')).forgetChosen(accountId),
    endPush,
    keys: sessionKeys,
    tabs: new BroadcastChannel('holdfast'),
    localStore,
    deviceName: deviceName(userAgent()),
  });
  document.addEventListener('visibilitychange', () => {
    const state = app.getSnapshot();
    if (document.visibilityState === 'visible') void app.refresh();
    else if (state.kind === 'open') void state.open.model.keep();
  });
  addEventListener('storage', ({ key }) => {
    const state = app.getSnapshot();
    if (state.kind !== 'open') return;
    state.open.drafts.changedElsewhere(key ?? undefined);
    if (key === rewindKey) state.open.session.client.rewinds.learn(loadRewind());
  });
  addEventListener('pagehide', () => {
    const state = app.getSnapshot();
    if (state.kind !== 'open') return;
    saveLastPosition(state.open.model);
    state.open.deletions.leave();
  });
  return app;
}

/** Uploads the files of the outbox. What does that is loaded later. */
function outboxFiles(client: ChatClient): OutboxFiles {
  const files = async () => (await import('../files/files-chunk.js')).persistedFiles(client);
  return {
    upload: async (file, options) => (await files()).upload(file, options),
    remove: async (file) => (await files()).remove(file),
  };
}

/**
 * Ends the browser's subscription to notifications. Servers do the same with a session, but while none can be reached, they
 * would go on sending messages of the last user to the next one.
 */
async function endPush(): Promise<void> {
  if (!('serviceWorker' in navigator) || !('PushManager' in window)) return;
  const worker = await navigator.serviceWorker.getRegistration();
  await (await worker?.pushManager.getSubscription())?.unsubscribe();
}
