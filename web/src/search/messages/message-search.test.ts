import { Code } from '@connectrpc/connect';
import { expect, it } from 'vitest';
import { ClientError } from '../../../../src/client/client-error.js';
import type { Message, SearchHit, SearchResults } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { MessageSearch } from './message-search.js';

const hit = (seq: number): SearchHit => ({ message: { conversationId: 'c', seq } as Message, excerpt: [] });
const page = (seqs: readonly number[], nextPageToken = ''): SearchResults => ({
  hits: seqs.map(hit),
  nextPageToken,
  isCut: false,
  missingBefore: 0,
});
const seqsOf = (search: MessageSearch) => search.getSnapshot().hits.map(({ message }) => message.seq);

it('loads page after page, and none twice', async () => {
  const asked: (string | undefined)[] = [];
  const search = new MessageSearch(
    ({ pageToken }) => {
      asked.push(pageToken);
      return Promise.resolve(pageToken === 'older' ? page([2, 1]) : page([4, 3], 'older'));
    },
    { query: 'lunch' },
  );
  await Promise.all([search.loadMore(), search.loadMore()]);
  expect(search.getSnapshot()).toMatchObject({ hasMore: true, loading: false });
  await search.loadMore();
  await search.loadMore();
  expect(seqsOf(search)).toEqual([4, 3, 2, 1]);
  expect(asked).toEqual(['', 'older']);
});

it('can continue after a failure', async () => {
  const unreachable = new ClientError(Code.Unavailable, 'UNREACHABLE', '');
  const search = new MessageSearch(() => Promise.reject(unreachable), { query: 'lunch' });
  await search.loadMore();
  expect(search.getSnapshot()).toMatchObject({ problem: t('app.noServer'), hasMore: true });
});

it('finds nothing for a text without words', async () => {
  const refused = new ClientError(Code.InvalidArgument, 'QUERY_MISSING', 'Say what to search for.');
  const search = new MessageSearch(() => Promise.reject(refused), { query: '"' });
  await search.loadMore();
  expect(search.getSnapshot()).toMatchObject({ problem: '', hits: [], hasMore: false });
});

it('removes messages that were deleted, and those of a group that the user has left', async () => {
  const search = new MessageSearch(() => Promise.resolve(page([3, 2, 1])), { query: 'lunch' });
  await search.loadMore();
  search.apply({ type: 'messageDeleted', conversationId: 'other', seqs: [1], forEveryone: true });
  search.apply({ type: 'messageDeleted', conversationId: 'c', seqs: [2], forEveryone: false });
  expect(seqsOf(search)).toEqual([3, 1]);
  search.apply({ type: 'conversationLeft', conversationId: 'c' });
  expect(seqsOf(search)).toEqual([]);
});
