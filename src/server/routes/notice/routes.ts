import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { NoticeService } from '../../../api/holdfast/v1/notice_pb.js';
import { abridgerFor } from '../../../chat/message-views/abridged-teams.js';
import { maxNotices } from '../../../model/notice.js';
import { authenticate } from '../../auth/authenticate.js';
import { encodeMessage } from '../../codec/encode.js';
import { unary } from '../../rpc/route.js';
import type { Route } from '../../rpc/route.js';

const listNotices = unary(NoticeService.method.listNotices, 'read', async (call) => {
  const caller = await authenticate(call);
  const all = await call.chat.notices.list(caller);
  const abridge = abridgerFor(caller, all);
  const notices = all.map(({ time, isMember, message, ...notice }) => ({
    ...notice,
    time: timestampFromMs(time),
    member: isMember,
    ...(message && { message: encodeMessage(abridge(message)) }),
  }));
  return { notices };
});

const dismissNotices = unary(NoticeService.method.dismissNotices, 'change', async (call, { ids }) => {
  const caller = await authenticate(call);
  return { dismissedCount: await call.chat.notices.dismiss(caller, ids.slice(0, maxNotices)) };
});

/** The methods of NoticeService. */
export const noticeRoutes: readonly Route[] = [listNotices, dismissNotices];
