import { createClient } from '@connectrpc/connect';
import * as api from '../../api/holdfast/v1/activity_pb.js';
import type { ActivityKind, ActivityPage, KeywordChange } from '../../model/activity.js';
import { decodeMessage } from '../codec/decode.js';
import { encodePage } from '../codec/encode.js';
import type { ExtensibleClient, Failover, RequestOptions } from '../transport/failover.js';
import type { PageRequest } from '../types.js';

export type { ActivityItem, ActivityKind, ActivityPage, KeywordChange } from '../../model/activity.js';

const kinds = new Map<api.ActivityKind, ActivityKind>([
  [api.ActivityKind.MENTION, 'mention'],
  [api.ActivityKind.REPLY, 'reply'],
  [api.ActivityKind.THREAD, 'thread'],
  [api.ActivityKind.KEYWORD, 'keyword'],
]);

/** The user's activity and keywords. All methods are idempotent, and throw the same errors as those of `ChatClient`. */
export class ActivityClient {
  /** Private at run time too, because it contains the token. */
  readonly #calls: Failover;

  private constructor(calls: Failover) {
    this.#calls = calls;
  }

  static of(client: ExtensibleClient): ActivityClient {
    return client.extend((calls) => new ActivityClient(calls));
  }

  /** Mentions, replies and keyword hits in the user's groups, newest first. Leaves out kinds of newer servers. */
  async list(request: PageRequest = {}, options: RequestOptions = {}): Promise<ActivityPage> {
    const reply = await this.#calls.repeat(
      ({ transport }, call) =>
        createClient(api.ActivityService, transport).listActivity(encodePage(request), call),
      options,
    );
    const items = reply.items.flatMap(({ kind: number, message, unread, keyword, alerted }) => {
      const kind = kinds.get(number);
      return kind && message ? [{ kind, message: decodeMessage(message), unread, keyword, alerted }] : [];
    });
    return { items, nextPageToken: reply.nextPageToken, incomplete: reply.incomplete };
  }

  /** The event `keywordsChanged` tells of changes. */
  async keywords(options: RequestOptions = {}): Promise<readonly string[]> {
    const reply = await this.#calls.repeat(
      ({ transport }, call) => createClient(api.ActivityService, transport).listKeywords({}, call),
      options,
    );
    return reply.keywords;
  }

  /** Resolves to all keywords. */
  async updateKeywords(
    { add = [], remove = [] }: KeywordChange,
    options: RequestOptions = {},
  ): Promise<readonly string[]> {
    const change = { add: [...add], remove: [...remove] };
    const reply = await this.#calls.repeat(
      ({ transport }, call) => createClient(api.ActivityService, transport).updateKeywords(change, call),
      options,
    );
    return reply.keywords;
  }
}
