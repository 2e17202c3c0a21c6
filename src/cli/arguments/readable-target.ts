import { EncryptedNames } from '../../client-node/encrypted-names.js';
import type { ChatClient } from '../../client/chat-client.js';
import { ClientError } from '../../client/client-error.js';
import { allPages } from '../../client/rpc/all-pages.js';
import type { Target } from '../../client/types.js';
import { findTarget } from './target.js';

/** `preview`: the user reads a group without having joined it. */
export type ReadableTarget = { readonly target: Target; readonly preview: boolean };

/** Like `findTarget`, and also finds by its handle a group that can be read before joining. */
export async function findReadableTarget(client: ChatClient, who: string): Promise<ReadableTarget> {
  try {
    return { target: await findTarget(client, who), preview: false };
  } catch (error) {
    if (!(error instanceof ClientError) || error.reason !== 'GROUP_NOT_JOINED') throw error;
    const handle = who.slice(1).toLowerCase();
    const groups = await allPages((page) => client.groups.list({ pattern: handle, ...page }));
    const group = groups.find((one) => one.handle.toLowerCase() === handle);
    if (!group?.preview) throw error;
    await EncryptedNames.of(client)?.check(who, group.id);
    return { target: { conversationId: group.id }, preview: true };
  }
}
