import type { ChatClient } from '../../../src/client/chat-client.js';
import type { ChatModel } from '../../../src/client/chat-model.js';
import { PreferenceClient } from '../../../src/client/rpc/preference-client.js';
import { cacheOwnLayout } from './layout.js';

/** Keeps the cached layout up to date until the returned function is called. */
export function watchPreferences(client: ChatClient, model: ChatModel): () => void {
  let request: AbortController | undefined;
  let isStale = true;
  let wasConnected = false;
  const load = async () => {
    request?.abort();
    request = new AbortController();
    const { signal } = request;
    isStale = true;
    // After a failure, the cached layout stays until the next connection.
    const preferences = await PreferenceClient.of(client)
      .get({ signal })
      .catch(() => undefined);
    if (!preferences || signal.aborted) return;
    isStale = false;
    cacheOwnLayout(preferences.layout);
  };
  const onModel = () => {
    const isConnected = model.getSnapshot().connection.state === 'connected';
    if (isConnected && !wasConnected && isStale) void load();
    wasConnected = isConnected;
  };
  const ends = [
    model.subscribe(onModel),
    model.on((event) => {
      if (
        event.type === 'preferencesChanged' ||
        (event.type === 'resync' && event.conversationId === undefined)
      )
        void load();
    }),
  ];
  onModel();
  return () => {
    request?.abort();
    for (const end of ends) end();
  };
}
