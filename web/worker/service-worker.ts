// Stores the files of the page in the browser, so that the page opens even if its node is down. It then
// continues through the other nodes. The worker only handles the page's own files, notifications, and what other apps
// share.
import type { PushPayload } from '../../src/model/push-payload.js';
import { pageHeaders } from '../../src/wire/page-headers.js';
import { answerCheck } from './answer-check.js';
import { noteShown, showPush, type ShownByPage } from './push-notes.js';
import { sharePath, takeShared } from './shared-content.js';
import { acknowledge, acknowledgeAction, isUrgent, showUrgent } from './urgent-notes.js';

const worker = self as unknown as ServiceWorkerGlobalScope;
/** Paths of the page's files. The build inserts them. */
declare const pageFiles: readonly string[];
/** The part of them that is cached only once the page has used encryption. */
declare const encryptionFiles: readonly string[];
/** The page's language, if it is not English. */
const language = new URL(worker.location.href).searchParams.get('language');
/** Only this language's texts are needed. */
const neededFiles = pageFiles.filter(
  (path) =>
    !encryptionFiles.includes(path) &&
    (!path.startsWith('/assets/locale-') || path.startsWith(`/assets/locale-${language}-`)),
);

const cacheName = 'page';
/** Cache key of the list of files, which the next version of the worker reads. */
const filesPath = '/page-files';
/** Milliseconds after which a node that does not send the page counts as down. */
const patience = 3_000;

worker.addEventListener('install', (event) => {
  event.waitUntil(install().then(() => worker.skipWaiting()));
});

worker.addEventListener('activate', (event) => {
  event.waitUntil(forget().then(() => worker.clients.claim()));
});

worker.addEventListener('fetch', (event) => {
  const { request } = event;
  const { origin, pathname } = new URL(request.url);
  if (origin !== worker.location.origin) return;
  if (request.method === 'POST' && pathname === sharePath) event.respondWith(takeShared(request));
  if (request.method !== 'GET') return;
  if (pathname === '/') event.respondWith(newest(request));
  else if (pageFiles.includes(pathname) || pathname.startsWith('/assets/')) event.respondWith(kept(request));
});

worker.addEventListener('push', (event) => {
  if (!event.data) return;
  const payload = event.data.json() as PushPayload;
  event.waitUntil(isUrgent(payload) ? showUrgent(payload) : showPush(payload));
});

worker.addEventListener('message', (event) => {
  event.waitUntil(event.data === 'encryption' ? keep(encryptionFiles) : noteShown(event.data as ShownByPage));
});

worker.addEventListener('notificationclick', (event) => {
  const { hash } = event.notification.data as { readonly hash: string };
  event.notification.close();
  const { check } = event.notification.data as Pick<PushPayload, 'check'>;
  if (check) {
    event.waitUntil(answerOrShow(check.token, event.action !== '', hash));
    return;
  }
  event.waitUntil(event.action === acknowledgeAction ? acknowledge(event.notification) : showPage(hash));
});

/** Not every system shows buttons, so a click on the notification answers too. */
async function answerOrShow(token: string, isButton: boolean, hash: string): Promise<void> {
  if (!(await answerCheck(token)) || !isButton) await showPage(hash);
}

/** Shows an address in an open tab, or in a new one. */
async function showPage(hash: string): Promise<void> {
  const [page] = await worker.clients.matchAll({ type: 'window' });
  if (!page) await worker.clients.openWindow(`/${hash}`);
  page?.postMessage({ hash });
  await page?.focus();
}

async function install(): Promise<void> {
  const cached = await (await caches.open(cacheName)).keys();
  const usesEncryption = cached.some(({ url }) => url.includes('/assets/encryption-chunk-'));
  await keep(usesEncryption ? [...neededFiles, ...encryptionFiles] : neededFiles);
}

async function keep(paths: readonly string[]): Promise<void> {
  const cache = await caches.open(cacheName);
  const known = new Set((await cache.keys()).map(({ url }) => new URL(url).pathname));
  // The names of assets change with their content. Other files may have changed.
  await cache.addAll(paths.filter((path) => !known.has(path) || !path.startsWith('/assets/')));
}

/** Removes the files of older pages, except for the previous one, which open tabs may still need. */
async function forget(): Promise<void> {
  const cache = await caches.open(cacheName);
  const noted = await cache.match(filesPath);
  const before = noted ? ((await noted.json()) as string[]) : [];
  for (const request of await cache.keys()) {
    const { pathname } = new URL(request.url);
    if (![...pageFiles, ...before, filesPath].includes(pathname)) await cache.delete(request);
  }
  await cache.put(filesPath, new Response(JSON.stringify(pageFiles)));
}

/** Loads the page from the node if it answers, because the policy that comes with it lists the current nodes. */
async function newest(request: Request): Promise<Response> {
  try {
    const response = await fetch(request, { signal: AbortSignal.timeout(patience) });
    // A proxy answers like this for a node that is down.
    if (response.status >= 500) return (await found('/')) ?? response;
    // The page of a node from before a recovery lists the old nodes, and its policy forbids the new ones.
    const cached = await found('/');
    if (cached && generationOf(cached) > generationOf(response)) return cached;
    // Receive all of it, because the connection can also fail in the middle.
    await response.clone().arrayBuffer();
    if (response.ok) await keepIfPossible('/', response.clone());
    return response;
  } catch (error) {
    const before = await found('/');
    if (before) return before;
    throw error;
  }
}

function generationOf({ headers }: Response): number {
  return Number(headers.get(pageHeaders.generation));
}

/** If the browser has no space, the page is shown all the same. */
async function keepIfPossible(request: RequestInfo, response: Response): Promise<void> {
  try {
    await (await caches.open(cacheName)).put(request, response);
  } catch {
    // What was kept before stays.
  }
}

/** Further fonts, grammars and lists of emoji are kept once the page has needed them. */
async function kept(request: Request): Promise<Response> {
  const known = await found(request);
  if (known) return known;
  const response = await fetch(request);
  const isExtra = /\/assets\/(.*\.woff2$|all-emoji|syntax-)/.test(request.url);
  if (isExtra && response.status === 200) await keepIfPossible(request, response.clone());
  return response;
}

/** Undefined if the browser does not have it, or can't read what it has stored. */
async function found(request: RequestInfo): Promise<Response | undefined> {
  return caches.match(request, { cacheName }).catch(() => undefined);
}
