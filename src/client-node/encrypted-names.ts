// An ID says whether a conversation is encrypted, but people type names, and servers resolve them. So the device remembers
// which encrypted conversation each name has meant, and refuses any other conversation under that name.
import { createHash } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Code } from '@connectrpc/connect';
import { ClientError } from '../client/client-error.js';
import { foldCase, parseGroupName } from '../client/rules/conversation-names.js';
import type { NameGuard } from '../client/transport/encryption-gate.js';
import type { ExtensibleClient } from '../client/transport/failover.js';
import type { Conversation } from '../client/types.js';
import { isEncrypted, isEncryptedDirect } from '../model/content/encryption.js';
import { readPrivateFile, removePrivateFile, writePrivateFile } from './private-file.js';
import { accountPath } from './state-folder.js';

/** Before a username, it names the encrypted direct conversation. Before a channel, it demands that it is encrypted. */
export const encryptedPrefix = 'encrypted:';

type Named = {
  readonly id: string;
  readonly title: string;
  readonly group?: { readonly handle: string } | undefined;
};

/** One account's names, one file for each, so that processes need no lock. Throws StateError. */
export class EncryptedNames implements NameGuard {
  private readonly folder: string;

  constructor(
    stateFolder: string,
    private readonly accountId: string,
    private readonly onError: (error: unknown) => void = () => undefined,
  ) {
    this.folder = accountPath(stateFolder, 'names', accountId);
  }

  /** Undefined unless `useKeyFolder` was called. */
  static of(client: ExtensibleClient): EncryptedNames | undefined {
    const names = client.extend(({ encryption }) => encryption.names);
    return names instanceof EncryptedNames ? names : undefined;
  }

  /** `name`: a channel as people write it, or the prefix and a username. */
  async idOf(name: string): Promise<string | undefined> {
    return readPrivateFile(this.pathOf(name));
  }

  async check(name: string, conversationId: string): Promise<void> {
    const known = await this.idOf(name);
    if (known === undefined || known === conversationId) return;
    const now = isEncrypted(conversationId) ? 'a different one' : 'one that is not encrypted';
    const message = `${name} used to be an encrypted conversation (id:${known}), but the server now gives that name to ${now} (id:${conversationId}). Nothing was sent.`;
    throw new ClientError(Code.FailedPrecondition, 'ENCRYPTED_NAME_MOVED', message);
  }

  async note(response: object, requestedId?: string): Promise<void> {
    const { conversation, conversations = [] } = response as {
      readonly conversation?: Named;
      readonly conversations?: readonly Named[];
    };
    if (conversation && isEncrypted(requestedId) && conversation.id !== requestedId) {
      const message = 'The server returned a different conversation. Nothing was sent. Contact its operator.';
      throw new ClientError(Code.FailedPrecondition, 'ENCRYPTION_MISMATCH', message);
    }
    const encrypted = [conversation ?? [], conversations].flat().filter(({ id }) => isEncrypted(id));
    try {
      for (const one of encrypted)
        for (const name of namesOf(one)) if (!(await this.idOf(name))) await this.remember(name, one.id);
    } catch (error) {
      this.onError(error);
    }
  }

  /** For a channel that the user has just created, whose names replace earlier meanings. */
  async adopt(conversation: Named): Promise<void> {
    for (const name of namesOf(conversation)) await this.remember(name, conversation.id);
  }

  async remember(name: string, conversationId: string): Promise<void> {
    await writePrivateFile(this.pathOf(name), conversationId);
  }

  async forget(name: string): Promise<void> {
    await removePrivateFile(this.pathOf(name));
  }

  async clear(): Promise<void> {
    await rm(this.folder, { recursive: true, force: true });
  }

  /** The other person's username in an encrypted direct conversation. Undefined if that person is gone. */
  peerIn({ id, members }: Pick<Conversation, 'id' | 'members'>): string | undefined {
    if (!isEncryptedDirect(id)) return undefined;
    return members.find(({ accountId, deleted }) => accountId !== this.accountId && !deleted)?.username;
  }

  private pathOf(name: string): string {
    const parsed = name.startsWith(encryptedPrefix) ? { person: name } : parseGroupName(name);
    const key = Object.entries(parsed).map(([kind, text]) => `${kind} ${foldCase(text.trim())}`);
    return join(this.folder, createHash('sha256').update(key.join()).digest('hex'));
  }
}

function namesOf({ title, group }: Named): readonly string[] {
  return [`#"${title}"`, ...(group?.handle ? [`#${group.handle}`] : [])];
}
