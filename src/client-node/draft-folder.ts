import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Target } from '../client/types.js';
import { isEncrypted } from '../model/content/encryption.js';
import { namesIn, readPrivateFile, removePrivateFile, writePrivateFile } from './private-file.js';
import { StateError } from './state-error.js';
import { accountPath } from './state-folder.js';

/**
 * The drafts of one account, one file for each conversation, so that several clients on this machine do not overwrite
 * each other's. Throws StateError.
 */
export class DraftFolder {
  private readonly folder: string;

  constructor(stateFolder: string, accountId: string) {
    this.folder = accountPath(stateFolder, 'drafts', accountId);
  }

  /** Returns an empty text if there is no draft. */
  async load(target: Target): Promise<string> {
    return (await readPrivateFile(this.path(target))) ?? '';
  }

  /** Removes the draft if the text is empty. A power failure may undo the latest changes. */
  async save(target: Target, text: string): Promise<void> {
    if (text === '') await removePrivateFile(this.path(target));
    else await writePrivateFile(this.path(target), text, { sync: false });
  }

  /** What there is of conversations that have an id. `known`: as `saveKnown` was given it. */
  async list(): Promise<readonly { readonly id: string; readonly text: string; readonly known: string }[]> {
    const names = await namesIn(this.folder);
    const ids = new Set(names.flatMap((name) => /^([\w-]+)\.(?:txt|encrypted|known)$/.exec(name)?.[1] ?? []));
    return Promise.all(
      [...ids].map(async (id) => ({
        id,
        text: await this.load({ conversationId: id }),
        known: (await readPrivateFile(this.knownPath(id))) ?? '',
      })),
    );
  }

  /** Keeps what the servers had of a draft; empty: nothing. */
  async saveKnown(conversationId: string, known: string): Promise<void> {
    if (known === '') await removePrivateFile(this.knownPath(conversationId));
    else await writePrivateFile(this.knownPath(conversationId), known, { sync: false });
  }

  /** Removes what `saveKnown` was given in another generation of the service. */
  async enterGeneration(generation: number): Promise<void> {
    const path = join(this.folder, 'generation');
    if (Number((await readPrivateFile(path)) ?? 0) === generation) return;
    for (const { id } of await this.list()) await this.saveKnown(id, '');
    await writePrivateFile(path, `${generation}\n`);
  }

  /** Removes all drafts. */
  async clear(): Promise<void> {
    await rm(this.folder, { recursive: true, force: true });
  }

  private knownPath(conversationId: string): string {
    return this.path({ conversationId }).replace(/\w+$/, 'known');
  }

  private path(target: Target): string {
    const { conversationId } = target;
    const name = conversationId ?? `with.${target.username.toLowerCase()}`;
    if (!/^[A-Za-z0-9._-]+$/.test(name)) throw new StateError(`${name} is not a conversation ID`);
    return join(this.folder, `${name}.${isEncrypted(conversationId) ? 'encrypted' : 'txt'}`);
  }
}
