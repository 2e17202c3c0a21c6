import { FolderService } from '../../api/holdfast/v1/folder_pb.js';
import type { Folder, FolderUpdate } from '../../model/folder.js';
import type { ChatClient } from '../chat-client.js';
import { pick } from '../codec/pick.js';
import { ServiceClient } from '../rpc/service-client.js';
import type { RequestOptions } from '../transport/failover.js';

export { folderNamed, maxFolderName } from '../../model/folder.js';
export type { Folder, FolderUpdate };

const rpc = FolderService.method;

/**
 * The user's own folders. The event `foldersChanged` tells of changes. All methods are idempotent, and throw the same
 * errors as those of `ChatClient`.
 */
export class FolderClient extends ServiceClient {
  static of(client: Pick<ChatClient, 'extend'>): FolderClient {
    return client.extend((failover) => new FolderClient(failover));
  }

  /** In their order. */
  async list(options: RequestOptions = {}): Promise<readonly Folder[]> {
    const { folders } = await this.repeat(rpc.listFolders, {}, options);
    return folders.map((folder) => pick(folder, 'id', 'name', 'collapsed', 'conversationIds'));
  }

  /** Returns the id, which is that of an existing folder if one has the name. */
  async create(name: string, options: RequestOptions = {}): Promise<string> {
    return (await this.repeat(rpc.createFolder, { name }, options)).folderId;
  }

  async update(folderId: string, update: FolderUpdate, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.updateFolder, { ...update, folderId }, options);
  }

  /** Its conversations return to the others. */
  async delete(folderId: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.deleteFolder, { folderId }, options);
  }

  /** Moves a conversation into a folder, or with an empty `folderId` out of it. */
  async set(conversationId: string, folderId: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.setFolder, { conversationId, folderId }, options);
  }
}
