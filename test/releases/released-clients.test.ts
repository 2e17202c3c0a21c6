// What the clients of 0.6.0 send and have stored, and today's clients don't.
import { expect, it } from 'vitest';
import { overviewName, parseCache } from '../../src/client/cache/cached-chat.js';
import { readCopy, type CopyStore } from '../../src/client/offline-copy/copy-store.js';
import { tokenIn } from '../../src/rpc/auth/authenticate.js';

it('accepts the scheme that follows a rewind', () => {
  expect(tokenIn('Holdfast secret')).toBe('secret');
});

it('reads a cache with an encrypted conversation', () => {
  const overview = { format: 1_003, used: [] };
  expect(parseCache(new Map([[overviewName, JSON.stringify(overview)]]))).toEqual({
    overview,
    timelines: [],
  });
});

it('reads the offline copy of an encrypted conversation as writable', async () => {
  const conversation = { id: 'ge2ee-1', group: { handle: 'breach' } };
  const text = JSON.stringify({
    conversation: { ...conversation, group: { ...conversation.group, readOnly: true } },
    writableGroup: conversation.group,
  });
  const store: Pick<CopyStore, 'read'> = { read: async () => Promise.resolve(text) };
  expect(await readCopy(store as CopyStore, conversation.id)).toEqual({ conversation });
});
