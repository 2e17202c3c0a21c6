import { createClient } from '@connectrpc/connect';
import { NoticeService } from '../../api/holdfast/v1/notice_pb.js';
import type * as api from '../../api/holdfast/v1/notice_pb.js';
import type { Notice } from '../../model/notice.js';
import { decodeTime } from '../codec/decode-time.js';
import { decodeMessage } from '../codec/decode.js';
import type { ExtensibleClient, Failover, RequestOptions } from '../transport/failover.js';

export { isNoticeKind } from '../../model/notice.js';
export type { Notice, NoticeKind } from '../../model/notice.js';

/** The user's notices. The event `noticesChanged` reports changes. Methods throw as those of `ChatClient`. */
export class NoticeClient {
  /** Private at run time too, because it contains the token. */
  readonly #failover: Failover;

  private constructor(failover: Failover) {
    this.#failover = failover;
  }

  static of(client: ExtensibleClient): NoticeClient {
    return client.extend((failover) => new NoticeClient(failover));
  }

  /** Urgent ones first, then the latest first. */
  async list(options: RequestOptions = {}): Promise<readonly Notice[]> {
    const { notices } = await this.#failover.repeat(
      ({ transport }, call) => createClient(NoticeService, transport).listNotices({}, call),
      options,
    );
    return notices.map(decodeNotice);
  }

  /** Ignores unknown ids. Returns how many notices it has dismissed. */
  async dismiss(ids: readonly string[], options: RequestOptions = {}): Promise<number> {
    const { dismissedCount } = await this.#failover.repeat(
      ({ transport }, call) => createClient(NoticeService, transport).dismissNotices({ ids: [...ids] }, call),
      options,
    );
    return dismissedCount;
  }
}

function decodeNotice(notice: api.Notice): Notice {
  const { id, kind, summary, urgent, count, conversationId, title, step, message } = notice;
  return {
    ...{ id, kind, summary, urgent, count, conversationId },
    time: decodeTime(notice.time),
    isMember: notice.member,
    ...(title !== '' && { title }),
    ...(step > 0 && { step }),
    ...(message && { message: decodeMessage(message) }),
  };
}
