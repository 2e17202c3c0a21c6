// A request's commit is on its way while a rival completes on another node.
import { randomBytes } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import type { ChatContext } from '../../../src/chat/context/chat-context.js';
import { readRow } from '../../../src/chat/store-access/read-rows.js';
import { readMailBox } from '../../../src/features/messaging/notifications/email/mail-store.js';
import { mailTables } from '../../../src/features/messaging/notifications/email/mail-tables.js';
import { rotateMailSecrets } from '../../../src/features/messaging/notifications/email/rotate-mail-secrets.js';
import { PushJournal } from '../../../src/features/messaging/notifications/push/push-journal.js';
import { PushStore } from '../../../src/features/messaging/notifications/push/push-store.js';
import { pushTables } from '../../../src/features/messaging/notifications/push/push-tables.js';
import { startRaces } from '../../testkit/domain/races.js';

describe('an email address', () => {
  it("outlasts the earlier address's unsubscribe link", async () => {
    const { chat, slow, store, ann, race, confirmAddress } = await startRaces();
    await confirmAddress(ann, 'old@x.org');
    const link = `${ann.accountId}.${(await readMailBox(store, ann.accountId))?.secret ?? ''}`;
    await race(
      mailTables.box,
      async () => slow.mail.stop(link),
      async () => confirmAddress(ann, 'new@x.org'),
    );
    expect((await chat.mail.state(ann)).address).toBe('new@x.org');
  });

  it('stays removed while all unsubscribe links are replaced', async () => {
    const { chat, slowContext, ann, race, confirmAddress } = await startRaces();
    await confirmAddress(ann, 'ann@x.org');
    await race(
      mailTables.box,
      async () => rotateMailSecrets(slowContext, undefined),
      async () => chat.mail.remove(ann),
    );
    expect((await chat.mail.state(ann)).address).toBe('');
  });
});

describe('push notifications', () => {
  const services = {
    accepts: () => true,
    isValid: () => true,
    newKeyPair: () => ({ publicKey: randomBytes(65), privateKey: randomBytes(32) }),
  };
  const at = (endpoint: string) => ({
    endpoint,
    key: randomBytes(65),
    secret: randomBytes(16),
    withText: true,
  });
  const [first, second] = ['https://push.example/1', 'https://push.example/2'];
  const start = async () => {
    const world = await startRaces();
    const push = new PushStore(world.context, services);
    return { ...world, push, slowPush: new PushStore(world.slowContext, services) };
  };

  it('have one key for all browsers', async () => {
    const { push, slowPush, ann, race } = await start();
    const keys = new Set<string>();
    const ask = (node: PushStore) => async () =>
      keys.add(Buffer.from((await node.state(ann)).publicKey ?? []).toString('hex'));
    await race(pushTables.keys, ask(slowPush), ask(push));
    expect(keys.size).toBe(1);
  });

  it('reach a shared browser only for its last user', async () => {
    const { push, slowPush, ann, ben, race } = await start();
    await race(
      pushTables.subscription,
      async () => slowPush.subscribe(ann, at(first)),
      async () => push.subscribe(ben, at(first)),
    );
    expect((await push.state(ann)).subscription).toMatchObject({ endpoint: first });
    expect((await push.state(ben)).subscription).toBeUndefined();
  });

  it("go to a device's new endpoint although the old one is gone", async () => {
    const { push, slowPush, ann, race } = await start();
    await push.subscribe(ann, at(first));
    await race(
      pushTables.subscription,
      async () => slowPush.unsubscribe(ann, first),
      async () => push.subscribe(ann, at(second)),
    );
    expect((await push.state(ann)).subscription).toMatchObject({ endpoint: second });
  });

  it("aren't due again when a replaced node leaves", async () => {
    const { store, context, slowContext, race } = await startRaces();
    const journal = (node: ChatContext, name: string) =>
      new PushJournal(node, name, () => 0, new AbortController().signal);
    const [old, next] = [journal(slowContext, 'old'), journal(context, 'next')];
    next.begin(await old.take(5));
    await race(
      pushTables.position,
      async () => old.leave(5),
      async () => next.take(9),
    );
    // The node that takes over later repeats everything after this revision.
    expect((await readRow(store, pushTables.position.at()))?.record).toEqual({ revision: 9, node: 'next' });
  });
});
