import { AdminService } from '../../../api/holdfast/v1/admin_pb.js';
import { admin } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { GroupAdministration } from './group-administration.js';
import type { GroupList } from './group-list.js';
import type { GroupSubject } from './group-subject.js';

type Services = { readonly allGroups: GroupList; readonly groupAdministration: GroupAdministration };

const { method } = AdminService;

export const adminGroupRoutes: Routes<Services> = [
  unary(method.listManagedGroups, 'long', admin, async (call, request, actor) => {
    const { items, nextPageToken } = await call.chat.allGroups.list(actor, request);
    return { groups: items, nextPageToken };
  }),

  unary(method.archiveGroup, 'change', admin, async (call, request, actor) => {
    const group = decodeGroupSubject(request.group);
    await call.chat.groupAdministration.setReadOnly(actor, group, request.readOnly);
    return {};
  }),

  unary(method.setGroupPreview, 'change', admin, async (call, request, actor) => {
    const group = decodeGroupSubject(request.group);
    await call.chat.groupAdministration.setPreview(actor, group, request.preview);
    return {};
  }),

  unary(method.assignGroupOwner, 'change', admin, async (call, request, actor) => {
    const group = decodeGroupSubject(request.group);
    await call.chat.groupAdministration.assignOwner(actor, group, request.username);
    return {};
  }),
];

export type ApiSubject =
  | { readonly case: 'username' | 'conversationId' | 'handle'; readonly value: string }
  | { readonly case?: undefined };

/** A missing subject becomes an empty conversation id, which is refused later. */
export function decodeGroupSubject(subject: ApiSubject): GroupSubject {
  if (subject.case === 'handle') return { handle: subject.value };
  return { conversationId: subject.case ? subject.value : '' };
}
