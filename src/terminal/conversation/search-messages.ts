import { encryptionAdvice } from '../../client-node/encryption-text.js';
import { placeSearch } from '../../client-node/place-search.js';
import type { ChatClient } from '../../client/chat-client.js';
import { ClientError } from '../../client/client-error.js';
import { printableExcerpt } from '../../client/display-text/printable-excerpt.js';
import { parseSearch } from '../../client/input/search-query.js';
import { SearchClient, type SearchRequest } from '../../client/rpc/search-client.js';
import type { RequestOptions } from '../../client/transport/failover.js';
import type { Page, SearchHit, SearchResults } from '../../client/types.js';
import { dateAndTime } from '../render/dates.js';

/** What was found, and a remark for the person; empty if there is nothing to say. */
export type FoundMessages = Page<SearchHit> & { readonly remark: string };

const nobody = { items: [], nextPageToken: '', remark: 'There is no person or channel with this name.' };

/** Names in filters that are still being typed. */
const unknownNames = new Set([
  'ACCOUNT_NOT_FOUND',
  'CONVERSATION_NOT_FOUND',
  'GROUP_NOT_FOUND',
  'GROUP_NOT_JOINED',
]);

/** Searches while somebody types. Throws ClientError. */
export async function searchMessages(
  client: ChatClient,
  request: SearchRequest,
  options: RequestOptions,
): Promise<FoundMessages> {
  if (parseSearch(request.query).length === 0) return { items: [], nextPageToken: '', remark: '' };
  try {
    const placed = await placeSearch(client, request, options);
    const results = await SearchClient.of(client).messages({ ...placed, wordForms: true }, options);
    const { hits: items, nextPageToken } = results;
    return { items, nextPageToken, remark: remarkOn(results) };
  } catch (error) {
    if (!(error instanceof ClientError)) throw error;
    if (unknownNames.has(error.reason) || error.reason.startsWith('USERNAME_')) return nobody;
    throw error;
  }
}

function remarkOn({ isCut, hasUndecrypted, missingBefore }: SearchResults): string {
  if (isCut) return 'The search timed out, so some results may be missing.';
  if (hasUndecrypted) return encryptionAdvice.unsearched;
  return missingBefore > 0
    ? `Messages from before ${dateAndTime(missingBefore)} may not be searchable yet.`
    : '';
}

/** The words that a search has found, as the texts on the screen have them. */
export function wordsFound(hits: readonly SearchHit[]): readonly string[] {
  const words = hits.flatMap(({ excerpt }) =>
    printableExcerpt(excerpt).flatMap(({ text, found }) => (found ? [text] : [])),
  );
  return [...new Set(words)];
}
