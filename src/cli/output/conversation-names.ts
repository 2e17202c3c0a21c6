import type { ChatClient } from '../../client/chat-client.js';
import { ClientError } from '../../client/client-error.js';
import { shownName, typedNameOf } from '../arguments/target.js';

/** Number of conversations that are asked for at once. */
const atOnce = 8;

/** How other commands name the conversations of these messages or drafts. */
export async function namesOf(
  client: ChatClient,
  places: readonly { readonly conversationId: string }[],
): Promise<readonly string[]> {
  const ids = [...new Set(places.map(({ conversationId }) => conversationId))];
  const names = new Map<string, string>();
  for (let at = 0; at < ids.length; at += atOnce) {
    const part = ids.slice(at, at + atOnce);
    await Promise.all(part.map(async (id) => names.set(id, await nameOf(client, id))));
  }
  return places.map(({ conversationId }) => names.get(conversationId) ?? '');
}

async function nameOf(client: ChatClient, conversationId: string): Promise<string> {
  try {
    const conversation = await client.getConversation({ conversationId });
    const name = typedNameOf(client, conversation) ?? conversation.title;
    if (name !== '') return shownName(name);
  } catch (error) {
    // The user is no longer in it.
    if (!(error instanceof ClientError && error.final)) throw error;
    if (error.reason === 'GROUP_NOT_JOINED') {
      const open = await client.groups.findOpen(conversationId).catch(() => undefined);
      if (open?.preview) return shownName(`#${open.handle}`);
    }
  }
  return `id:${conversationId}`;
}
