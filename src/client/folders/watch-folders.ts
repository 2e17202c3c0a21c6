import type { Folder } from '../../model/folder.js';
import type { ChatClient } from '../chat-client.js';
import type { ChatModel } from '../chat-model.js';
import { ClientError } from '../client-error.js';
import type { ChatSnapshot } from '../state/chat-snapshot.js';
import { LiveList } from '../state/live-list.js';
import { FolderClient } from './folder-client.js';

/**
 * Loads the user's folders into the model after each connection and change, and pages its list until it has all their
 * conversations. Returns a function that stops it.
 */
export function watchFolders(model: ChatModel, client: ChatClient): () => void {
  const stop = new AbortController();
  const { signal } = stop;
  let wanted: readonly string[] = [];
  let isPaging = false;

  const isIncomplete = () => {
    const { connection, hasMore, conversations } = model.getSnapshot();
    if (!hasMore || wanted.length === 0 || connection.state !== 'connected' || signal.aborted) return false;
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
    } catch (error) {
      // The next change of the model tries again.
      if (!signal.aborted && !(error instanceof ClientError)) throw error;
    } finally {
      isPaging = false;
    }
  };
  const onItems = (folders: readonly Folder[]) => {
    wanted = folders.flatMap(({ conversationIds }) => conversationIds);
    model.showFolders(folders);
  };
  const list = new LiveList(async () => FolderClient.of(client).list({ signal }), {
    signal,
    onItems,
    dropsOutdated: true,
  });
  list.start(model, 'foldersChanged');
  const ends = [
    model.subscribe(() => void complete()),
    model.on((event) => {
      if (event.type === 'conversationLeft') wanted = wanted.filter((id) => id !== event.conversationId);
    }),
  ];
  return () => {
    stop.abort();
    for (const end of ends) end();
  };
}
