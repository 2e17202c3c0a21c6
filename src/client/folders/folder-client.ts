import { createClient } from '@connectrpc/connect';
import type { CallOptions as RpcOptions, Client } from '@connectrpc/connect';
import { FolderService } from '../../api/holdfast/v1/folder_pb.js';
import type { Folder, FolderUpdate } from '../../model/folder.js';
import type { ChatClient } from '../chat-client.js';
import type { Failover, RequestOptions } from '../transport/failover.js';

export { folderNamed, maxFolderName } from '../../model/folder.js';
export type { Folder, FolderUpdate };

/**
 * The user's own folders. The event `foldersChanged` tells of changes. All methods are idempotent, and throw the same
 * errors as those of `ChatClient`.
 */
export class FolderClient {
  /** Private at run time too, because it contains the token. */
  readonly #calls: Failover;

  private constructor(calls: Failover) {
    this.#calls = calls;
  }

  static of(client: Pick<ChatClient, 'extend'>): FolderClient {
    return client.extend((calls) => new FolderClient(calls));
  }

  /** In their order. */
  async list(options: RequestOptions = {}): Promise<readonly Folder[]> {
    const { folders } = await this.request((service, call) => service.listFolders({}, call), options);
    return folders.map(({ id, name, collapsed, conversationIds }) => ({
      id,
      name,
      collapsed,
      conversationIds,
    }));
  }

  /** Returns the id, which is that of an existing folder if one has the name. */
  async create(name: string, options: RequestOptions = {}): Promise<string> {
    return (await this.request((service, call) => service.createFolder({ name }, call), options)).folderId;
  }

  async update(
    folderId: string,
    { name, collapsed, beforeId }: FolderUpdate,
    options: RequestOptions = {},
  ): Promise<void> {
    const query = {
      folderId,
      ...(name !== undefined && { name }),
      ...(collapsed !== undefined && { collapsed }),
      ...(beforeId !== undefined && { beforeId }),
    };
    await this.request((service, call) => service.updateFolder(query, call), options);
  }

  /** Its conversations return to the others. */
  async delete(folderId: string, options: RequestOptions = {}): Promise<void> {
    await this.request((service, call) => service.deleteFolder({ folderId }, call), options);
  }

  /** Moves a conversation into a folder, or with an empty `folderId` out of it. */
  async set(conversationId: string, folderId: string, options: RequestOptions = {}): Promise<void> {
    await this.request((service, call) => service.setFolder({ conversationId, folderId }, call), options);
  }

  private async request<T>(
    call: (service: Client<typeof FolderService>, options: RpcOptions) => Promise<T>,
    rules: RequestOptions,
  ): Promise<T> {
    return this.#calls.repeat(
      ({ transport }, options) => call(createClient(FolderService, transport), options),
      rules,
    );
  }
}
