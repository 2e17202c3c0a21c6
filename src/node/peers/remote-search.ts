import { create, fromBinary, toBinary } from '@bufbuild/protobuf';
import {
  NodeService,
  SearchIndexRequestSchema,
  SearchIndexResponseSchema,
} from '../../api/holdfast/internal/v1/node_pb.js';
import type { IndexResponse, IndexQuery } from '../../features/messaging/search/search-index.js';
import type { NodeAddress, NodeClient } from './node-client.js';

/** Milliseconds for an answer. */
const longest = 1_000;

/** Searches the index of the first of these nodes that has all of the conversations; undefined if none has. */
export async function searchRemoteIndexes(
  calls: Pick<NodeClient, 'ask'>,
  nodes: readonly NodeAddress[],
  query: IndexQuery,
): Promise<IndexResponse | undefined> {
  const request = create(SearchIndexRequestSchema, { query: JSON.stringify(query) });
  const bytes = Buffer.from(toBinary(SearchIndexRequestSchema, request));
  const ask = async (node: NodeAddress): Promise<IndexResponse> => {
    const answer = await calls.ask(NodeService.method.searchIndex, node, bytes, longest);
    const found = JSON.parse(fromBinary(SearchIndexResponseSchema, answer).answer) as IndexResponse;
    if (found.behind.length > 0) throw new Error('its search index is also still being built');
    return found;
  };
  // Some may be down.
  return Promise.any(nodes.map(ask)).catch(() => undefined);
}
