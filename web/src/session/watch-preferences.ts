import type { ChatClient } from '../../../src/client/chat-client.js';
import type { ChatModel } from '../../../src/client/chat-model.js';
import { PreferenceClient } from '../../../src/client/rpc/preference-client.js';
import { LiveList } from '../../../src/client/state/live-list.js';
import { cacheOwnLayout } from './layout.js';

/** Keeps the cached layout up to date until the returned function is called. */
export function watchPreferences(client: ChatClient, model: ChatModel): () => void {
  const list = new LiveList(async (signal) => [await PreferenceClient.of(client).get({ signal })], {
    dropsOutdated: true,
    onItems: ([preferences]) => preferences && cacheOwnLayout(preferences.layout),
  });
  list.start(model, 'preferencesChanged');
  return () => list.close();
}
