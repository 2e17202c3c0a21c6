import { timestampMs } from '@bufbuild/protobuf/wkt';
import { NodeService } from '../../../api/holdfast/internal/v1/node_pb.js';
import { MessageService } from '../../../api/holdfast/v1/message_pb.js';
import type { IndexQuery, IndexResponse } from './search-index.js';
import { runningNode, session } from '../../../rpc/auth/policies.js';
import { encodeSummary } from '../../../rpc/codec/encode-group.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { SearchStore } from './search-store.js';

type Services = {
  readonly askIndex: (query: IndexQuery) => Promise<IndexResponse>;
  readonly search: SearchStore;
};

export const searchRoutes: Routes<Services> = [
  unary(
    MessageService.method.searchMessages,
    'read',
    { ...session, bots: 'read', hears: true, breakGlass: true },
    async (call, request, caller) => {
      const { query, pageSize, pageToken, conversationId, bestFirst, includeUnjoined, wordForms } = request;
      const since = request.since && timestampMs(request.since);
      const until = request.until && timestampMs(request.until);
      const { hits, nextPageToken, isCut, missingBefore } = await call.chat.search.find(caller, {
        query,
        pageSize,
        pageToken,
        conversationId,
        since,
        until,
        bestFirst,
        includeUnjoined,
        wordForms,
      });
      return {
        hits: hits.map((hit) => ({
          ...hit,
          unjoinedGroup: hit.unjoinedGroup && encodeSummary(hit.unjoinedGroup),
        })),
        nextPageToken,
        cut: isCut,
        missingBefore: missingBefore || null,
      };
    },
  ),

  unary(NodeService.method.searchIndex, 'read', runningNode, async (call, request) => {
    const answer = await call.chat.askIndex(JSON.parse(request.query) as IndexQuery);
    return { answer: JSON.stringify(answer) };
  }),
];
