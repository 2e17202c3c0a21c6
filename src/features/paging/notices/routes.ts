import { NoticeService } from '../../../api/holdfast/v1/notice_pb.js';
import { abridgerFor } from '../../../chat/message-views/abridged-teams.js';
import { maxNotices } from '../../../model/notice.js';
import { session } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { Notices } from './notices.js';

const { method } = NoticeService;

export const noticeRoutes: Routes<{ readonly notices: Notices }> = [
  unary(method.listNotices, 'read', { ...session, breakGlass: true }, async (call, _, caller) => {
    const all = await call.chat.notices.list(caller);
    const abridge = abridgerFor(caller, all);
    const notices = all.map((one) => ({
      ...one,
      member: one.isMember,
      message: one.message && abridge(one.message),
    }));
    return { notices };
  }),

  unary(method.dismissNotices, 'change', { ...session, breakGlass: true }, async (call, { ids }, caller) => {
    return { dismissedCount: await call.chat.notices.dismiss(caller, ids.slice(0, maxNotices)) };
  }),
];
