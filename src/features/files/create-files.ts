import type { Attachments } from '../../chat/attachments/attachments.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import { noBlobs } from '../../storage/blobs/no-blobs.js';
import type { SessionStore } from '../../chat/auth/sessions/session-store.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import type { Accesses } from '../../chat/membership/access.js';
import type { MessageViews } from '../../chat/message-views/message-views.js';
import { FileCollector } from './file-collector.js';
import { FileQuota } from './file-quota.js';
import { FileStore } from './file-store.js';
import type { FileLimits } from './file-store.js';
import type { Files } from './files.js';
import { noPictures } from './pictures.js';
import type { Pictures } from './pictures.js';

/** Where the content of files is stored, and what looks into it. */
export type FileOptions = {
  readonly contents: BlobStore;
  readonly pictures: Pictures;
  readonly limits: FileLimits;
};

export const noFiles: FileOptions = {
  contents: noBlobs,
  pictures: noPictures,
  limits: { file: 0, person: 0 },
};

type FilesDependencies = {
  readonly context: ChatContext;
  readonly accesses: Accesses;
  readonly sessions: SessionStore;
  readonly attachments: Attachments;
  readonly views: MessageViews;
};

export type FilesModule = {
  readonly files: Files;
  readonly collector: FileCollector;
};

export function createFiles(
  dependencies: FilesDependencies,
  { contents, pictures, limits }: FileOptions,
): FilesModule {
  const { context, accesses, sessions, views, attachments } = dependencies;
  const space = new FileQuota(context.store, limits.person);
  return {
    files: new FileStore(context, {
      contents,
      pictures,
      limits,
      space,
      sessions,
      accesses,
      views,
      attachments,
    }),
    collector: new FileCollector(context, contents, space, attachments),
  };
}
