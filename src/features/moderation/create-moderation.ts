import type { ChatContext } from '../../chat/context/chat-context.js';
import type { Accesses } from '../../chat/membership/access.js';
import type { GroupPeople } from '../../chat/membership/group-people.js';
import type { Usernames } from '../../chat/people/usernames.js';
import type { ServiceStore } from '../../chat/service/service-store.js';
import type { WorkReconcilerOptions } from '../../chat/tasks/work-reconciler.js';
import type { ConversationWriters } from '../../chat/writer/conversation-writers.js';
import { Moderation } from './moderation.js';
import { ReportStore } from './report-store.js';
import type { Reports } from './reports.js';
import { ServiceReports } from './service-reports.js';

type ModerationDependencies = {
  readonly context: ChatContext;
  readonly accesses: Accesses;
  readonly people: GroupPeople;
  readonly service: ServiceStore;
  readonly usernames: Usernames;
  readonly writers: ConversationWriters;
  readonly timing: WorkReconcilerOptions;
  readonly isMyTurn: () => boolean;
};

export type ModerationModule = {
  readonly moderation: Moderation;
  readonly reports: Reports;
  readonly serviceReports: ServiceReports;
};

export function createModeration(dependencies: ModerationDependencies): ModerationModule {
  const { context, accesses, people, service, usernames, writers, timing, isMyTurn } = dependencies;
  const serviceReports = new ServiceReports(context, service, people, { sweep: timing.sweep, isMyTurn });
  return {
    moderation: new Moderation(context, service, writers),
    reports: new ReportStore(context, writers, accesses, usernames, people, serviceReports),
    serviceReports,
  };
}
