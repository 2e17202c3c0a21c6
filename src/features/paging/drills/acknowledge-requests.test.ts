import { expect, it } from 'vitest';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { openPorts } from '../../../../test/testkit/server/chat-ports.js';

it('offers the button again while the node does not serve', async () => {
  const { webAddress } = await openPorts(() => {
    throw new ChatError('STORE_UNAVAILABLE');
  });
  for (const [method, status] of Object.entries({ GET: 200, POST: 503 })) {
    const response = await fetch(`${webAddress}/acknowledge/token`, { method });
    expect([response.status, await response.text()]).toEqual([status, expect.stringContaining('<button>')]);
  }
});
