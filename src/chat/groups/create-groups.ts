import type { Attachments } from '../attachments/attachments.js';
import type { ChatContext } from '../context/chat-context.js';
import type { ConversationStore } from '../conversations/conversation-store.js';
import type { GroupHandles } from '../conversations/group-handles.js';
import type { Accesses } from '../membership/access.js';
import type { MemberRows } from '../membership/group-entries.js';
import type { GroupPeople } from '../membership/group-people.js';
import type { ScanLimiter } from '../paging/scan-limiter.js';
import type { Usernames } from '../people/usernames.js';
import type { UnfinishedTasks } from '../tasks/unfinished-tasks.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';
import { ExternalMembers } from './external-members.js';
import { GroupAdmissions } from './group-admissions.js';
import { GroupDeletion } from './group-deletion.js';
import { GroupInvitations } from './group-invitations.js';
import { GroupMembers } from './group-members.js';
import { GroupOwners } from './group-owners.js';
import { GroupStore } from './group-store.js';
import { MemberList } from './member-list.js';
import { OpenGroupList } from './open-group-list.js';

type GroupsDependencies = {
  readonly context: ChatContext;
  readonly accesses: Accesses;
  readonly attachments: Attachments;
  readonly conversations: ConversationStore;
  readonly handles: GroupHandles;
  readonly people: GroupPeople;
  readonly scans: ScanLimiter;
  readonly tasks: UnfinishedTasks;
  readonly usernames: Usernames;
  readonly writers: ConversationWriters;
};

export type GroupsModule = {
  readonly groups: GroupStore;
  readonly members: GroupMembers;
  readonly externalMembers: ExternalMembers;
  readonly admissions: GroupAdmissions;
  readonly owners: GroupOwners;
  readonly groupDeletion: GroupDeletion;
};

export function createGroups(dependencies: GroupsDependencies, memberRows: MemberRows): GroupsModule {
  const { context, accesses, attachments, conversations, handles } = dependencies;
  const { people, scans, tasks, usernames, writers } = dependencies;
  const members = new GroupMembers(context, writers, accesses, usernames, handles, memberRows);
  const deletion = new GroupDeletion(context, writers, handles, memberRows);
  const groups = new GroupStore({
    context,
    writers,
    conversations,
    accesses,
    usernames,
    handles,
    members,
    memberList: new MemberList(context.store, accesses, scans),
    openGroups: new OpenGroupList(context.store, usernames, scans),
    invitations: new GroupInvitations(context, writers, accesses, usernames, people),
    tasks,
    deletion,
    attachments,
  });
  return {
    groups,
    members,
    externalMembers: new ExternalMembers(context, writers, members),
    admissions: new GroupAdmissions(context, writers, handles, members),
    owners: new GroupOwners(context, writers),
    groupDeletion: deletion,
  };
}
