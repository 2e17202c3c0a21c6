import type { ChatModel } from '../../../src/client/chat-model.js';
import type { LiveList } from '../../../src/client/state/live-list.js';

/** The lists that all components of a session share, by their sources. */
export const sharedLists = new WeakMap<ChatModel, Map<object, Pick<LiveList<unknown>, 'close'>>>();

/** A session that only this device has ended gets no refusal, so its lists would retry forever. */
export function closeSharedLists(model: ChatModel): void {
  for (const list of sharedLists.get(model)?.values() ?? []) list.close();
}
