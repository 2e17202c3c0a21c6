import { expect, it, vi } from 'vitest';
import type { TimelineSnapshot } from '../../../src/client/timeline.js';
import type { Message } from '../../../src/client/types.js';
import { legacyContent } from '../../../src/model/content/legacy.js';
import { editLastMessage } from '../conversation/editing/edit-last-message.js';
import type { RowActions } from '../model/messages/row-actions.js';
import type { OpenSession } from '../session/app.js';
import { CallMessage } from './call-message.js';

it('gives the outcome to a message that another tab has sent', async () => {
  const stop = vi.fn();
  const on = vi.fn<(listener: (event: unknown) => void) => () => void>(() => stop);
  const edit = vi.fn(async () => Promise.resolve());
  const client = { random: { id: () => 'own' }, changes: { edit } };
  const session = { client, outbox: { on: () => stop, add: vi.fn() } };
  const call = new CallMessage(
    { session, model: { on }, saved: { accountId: 'ann' } } as unknown as OpenSession,
    false,
  );
  await call.send({ username: 'ben' });
  for (const [seq, clientMessageId] of ['other', 'own'].entries())
    on.mock.lastCall?.[0]({
      type: 'message',
      message: { conversationId: 'c', seq, senderId: 'ann', clientMessageId },
    });
  call.end('declined');
  expect(edit.mock.calls).toEqual([
    [{ conversationId: 'c', seq: 1, text: '', content: { type: 'call', video: false, outcome: 'declined' } }],
  ]);
  expect(stop).toHaveBeenCalledTimes(2);
});

it('is not edited as the last message', () => {
  const snapshot = { pending: [] } as unknown as TimelineSnapshot;
  const actions = { rewrite: vi.fn() } as unknown as RowActions;
  const begins = (text: string) =>
    editLastMessage(
      snapshot,
      [{ text, content: legacyContent({ text }), senderId: 'ann', createTime: Date.now() } as Message],
      'ann',
      actions,
    );
  expect(['Call me', '📞 Missed call'].map(begins)).toEqual([true, false]);
});
