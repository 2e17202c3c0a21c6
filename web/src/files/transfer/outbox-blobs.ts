import { PersistedFiles, type OutboxFiles } from '../../../../src/client/outbox/outbox-files.js';
import type { ChatClient } from '../../../../src/client/chat-client.js';
import { fileClientOf } from './file-client.js';
import { PendingBlobs } from './pending-blobs.js';

/** The content of the files that this browser sends. */
export const contents = new PendingBlobs();

/** Uploads the files of an outbox. */
export function persistedFiles(client: ChatClient): OutboxFiles {
  return new PersistedFiles(fileClientOf(client), contents);
}
