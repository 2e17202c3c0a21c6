import { expect, it } from 'vitest';
import { lifetime } from '../../src/chat/auth/sessions/session-renewal.js';
import { allSessions } from '../../src/chat/auth/sessions/session-opening.js';
import { eventually } from '../../harness/deadline.js';
import { operator, reasonOf } from '../testkit/domain/admin.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { setSchema } from '../testkit/store/set-schema.js';

async function start() {
  const store = new MemoryStore();
  await setSchema(store, 8);
  const { chat, clock, join } = await startChat({ store });
  return { chat, store, clock, sessions: chat.sessions, ann: await join('ann') };
}

it('stays restricted when its row is written again, and ends with the other devices', async () => {
  const { store, clock, sessions, ann } = await start();
  const { token, session } = await sessions.opening.openOnCallToken(ann, 'ci');
  await sessions.mark(ann.accountId, { silenced: true, guest: false });
  clock.now += lifetime / 2;
  await sessions.authenticate(token);
  await eventually('the renewal', async () => {
    const renewed = (await allSessions(store, ann.accountId)).find(({ id }) => id === session.id);
    return renewed !== undefined && renewed.expireTime > session.expireTime;
  });
  expect(await sessions.authenticate(token, { current: true })).toMatchObject({ onCallToken: true });
  await sessions.revokeOthers(ann);
  expect(await reasonOf(sessions.authenticate(token))).toBe('SESSION_ENDED');
});

it('is recorded in the audit log', async () => {
  const { chat, ann } = await start();
  await chat.onCall.tokens.create(ann, 'ci');
  const { items } = await chat.auditLog.list(operator, {
    username: '',
    actsOnly: true,
    pageSize: 5,
    pageToken: '',
  });
  expect(items).toMatchObject([{ action: 'on-call-token.create', actor: 'ann', after: 'ci' }]);
});
