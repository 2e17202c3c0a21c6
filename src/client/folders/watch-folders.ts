import type { ChatClient } from '../chat-client.js';
import type { ChatModel } from '../chat-model.js';
import { ClientError } from '../client-error.js';
import type { ChatSnapshot } from '../state/chat-snapshot.js';
import { FolderClient } from './folder-client.js';

/**
 * Loads the user's folders into the model after each connection and change, and pages its list until it has all their
 * conversations. Does nothing with servers that have no folders. Returns a function that stops it.
 */
export function watchFolders(model: ChatModel, client: ChatClient): () => void {
  const stop = new AbortController();
  const { signal } = stop;
  let wanted: readonly string[] = [];
  let loads = 0;
  let wasConnected = false;
  let isPaging = false;

  const isIncomplete = () => {
    const { hasMore, conversations } = model.getSnapshot();
    if (!hasMore || wanted.length === 0 || !wasConnected || signal.aborted) return false;
    const loaded = new Set(conversations.map(({ id }) => id));
    return wanted.some((id) => !loaded.has(id));
  };
  const complete = async () => {
    if (isPaging) return;
    isPaging = true;
    try {
      for (let before: ChatSnapshot | undefined; before !== model.getSnapshot() && isIncomplete();) {
        before = model.getSnapshot();
        await model.loadMore();
      }
    } finally {
      isPaging = false;
    }
  };
  const load = async () => {
    const number = (loads += 1);
    const folders = await FolderClient.of(client).list({ signal });
    if (number !== loads) return;
    wanted = folders.flatMap(({ conversationIds }) => conversationIds);
    model.showFolders(folders);
  };
  // The next connection or change tries again.
  const ignore = (error: unknown) => {
    if (!signal.aborted && !(error instanceof ClientError)) throw error;
  };
  const onChange = () => {
    const isConnected = model.getSnapshot().connection.state === 'connected';
    const isNew = isConnected && !wasConnected;
    wasConnected = isConnected;
    (isNew ? load() : complete()).catch(ignore);
  };
  const ends = [
    model.subscribe(onChange),
    model.on((event) => {
      const isStale =
        event.type === 'foldersChanged' || (event.type === 'resync' && event.conversationId === undefined);
      if (event.type === 'conversationLeft') wanted = wanted.filter((id) => id !== event.conversationId);
      if (isStale) load().catch(ignore);
    }),
  ];
  onChange();
  return () => {
    stop.abort();
    for (const end of ends) end();
  };
}
