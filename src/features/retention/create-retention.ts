import type { ChatContext } from '../../chat/context/chat-context.js';
import type { GroupHandles } from '../../chat/conversations/group-handles.js';
import type { FileCollector } from '../files/file-collector.js';
import type { GroupDeletion } from '../../chat/groups/group-deletion.js';
import type { GroupOwners } from '../../chat/groups/group-owners.js';
import type { ServiceStore } from '../../chat/service/service-store.js';
import type { StickerStore } from '../stickers/sticker-store.js';
import type { ConversationWriters } from '../../chat/writer/conversation-writers.js';
import { LegalHolds } from './legal-holds.js';
import { Retention } from './retention.js';
import type { RetentionOptions } from './retention.js';

type RetentionDependencies = {
  readonly context: ChatContext;
  readonly collector: FileCollector;
  readonly groupDeletion: GroupDeletion;
  readonly isMyTurn: () => boolean;
  readonly handles: GroupHandles;
  readonly owners: GroupOwners;
  readonly service: ServiceStore;
  readonly stickers: StickerStore;
  readonly writers: ConversationWriters;
};

export type RetentionModule = {
  readonly holds: LegalHolds;
  readonly retention: Retention;
};

export function createRetention(
  dependencies: RetentionDependencies,
  options: RetentionOptions = {},
): RetentionModule {
  const { context, collector, groupDeletion, handles, owners, service, stickers, writers } = dependencies;
  const holds = new LegalHolds(context, service, writers, handles, groupDeletion);
  const retention = new Retention(context, writers, stickers, options, dependencies.isMyTurn, async () => {
    await holds.finish();
    await owners.catchUp();
    await collector.collect();
  });
  return { holds, retention };
}
