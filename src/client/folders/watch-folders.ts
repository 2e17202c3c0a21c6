import type { Folder } from '../../model/folder.js';
import type { ChatClient } from '../chat-client.js';
import type { ChatModel } from '../chat-model.js';
import { ClientError } from '../client-error.js';
import { FolderClient } from './folder-client.js';

/**
 * Reports the user's folders after each connection and change, and pages the model's list until it has all their
 * conversations. Reports nothing with servers that have no folders. Returns a function that stops it.
 */
export function watchFolders(
  model: ChatModel,
  client: ChatClient,
  onFolders: (folders: readonly Folder[]) => void,
): () => void {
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
      while (isIncomplete()) await model.loadMore();
    } finally {
      isPaging = false;
    }
  };
  const load = async () => {
    const number = (loads += 1);
    const folders = await FolderClient.of(client).list({ signal });
    if (number !== loads) return;
    wanted = folders.flatMap(({ conversationIds }) => conversationIds);
    onFolders(folders);
    await complete();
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
