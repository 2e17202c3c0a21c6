import { isList, parseRoute, type ConversationRoute, type Route } from '../../navigation/route.js';

/** The id of the conversation in the main pane. */
let openId: string | undefined;

export function noteOpenConversation(id: string | undefined): void {
  openId = id;
}

/** The address of a conversation. One that is open under a person's name keeps it, so that its pane is not built again. */
export function openRoute(id: string): ConversationRoute {
  const shown = parseRoute(location.hash);
  const isNamed = shown.page === 'with' && id === openId;
  return isNamed ? { page: 'with', username: shown.username } : { page: 'conversation', id };
}

/** The address of a thread, and of a message in it. Beside a list of messages, it stays there. */
export function threadRoute(id: string, thread: number, at?: number): Route {
  const shown = parseRoute(location.hash);
  return isList(shown) ? { ...shown, id, thread, at } : { ...openRoute(id), thread, at };
}
