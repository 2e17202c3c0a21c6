import { expect, it } from 'vitest';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { Email } from '../../src/features/messaging/notifications/email/mail-service.js';
import { IdentityLinks } from '../../src/features/identity/single-sign-on/identities/identity-links.js';
import type { CoreLine } from '../../src/export-format/export-line.js';
import { bodyOf, exportText, importText, openStore, sealed, answersOf } from '../testkit/data/transfer.js';
import { say, startChat } from '../testkit/domain/test-chat.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

it('an export has names and statuses', async () => {
  let code = '';
  const send = async ({ text }: Email) => {
    code = /\d{6}/.exec(text)?.[0] ?? '';
    return Promise.resolve({ result: 'accepted', answer: '' } as const);
  };
  const service = { send, close: () => undefined };
  const { chat, store, join } = await startChat({ mail: { service, pages: () => [], patience: Infinity } });
  const [ann, ben] = [await join('ann'), await join('ben')];
  await say(chat, ann, 'ben', 'hello');
  const before = await exportText(store);
  await chat.profiles.set(ann, { displayName: 'Ann Baker' });
  await chat.profiles.set(ben, { status: 'on call' });
  await chat.live.setPrivacy(ben, { hideTyping: true, hideReading: true });
  await chat.mail.set(ann, { address: 'ann@example.org', withText: true, language: 'de' });
  await chat.mail.confirm(ann, code);
  const person = { issuer: 'https://sso.example', subject: 'a', provider: 'work', label: 'ann@example.org' };
  await new IdentityLinks({ store }).put(ann.accountId, {
    ...person,
    createTime: 1,
    username: '',
    admitted: true,
  });
  const named = await exportText(store);
  const copy = await openStore();
  await importText(copy, named);
  expect(bodyOf(await exportText(copy))).toEqual(bodyOf(named));
  const names = ['ann', 'ben'];
  const answers = await answersOf((await startChat({ store: copy })).chat, names);
  expect(answers).toEqual(await answersOf(chat, names));
  const hidden = await (await startChat({ store: copy })).chat.live.privacy(ben);
  expect(hidden).toEqual({ hidePresence: false, hideTyping: true, hideReading: true });
  const copied = await (await startChat({ store: copy })).chat.mail.state(ann);
  expect(copied).toMatchObject({ address: 'ann@example.org', withText: true });
  expect(answers[0]?.account).toMatchObject({ displayName: 'Ann Baker' });
  expect(await new IdentityLinks({ store: copy }).find(person)).toMatchObject({ accountId: ann.accountId });
  const [link] = await new IdentityLinks({ store }).of(ann.accountId);
  await new IdentityLinks({ store }).remove(ann.accountId, link?.id ?? '', () => undefined);
  await chat.mail.remove(ann);
  await chat.profiles.set(ann, { displayName: '' });
  await chat.profiles.set(ben, { status: '' });
  await chat.live.setPrivacy(ben, { hideTyping: false, hideReading: false });
  expect(bodyOf(await exportText(store))).toEqual(bodyOf(before));

  const lines = named
    .trim()
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as CoreLine);
  const changed = (type: string, change: object) =>
    sealed(lines.map((line) => (line.type === type ? { ...line, ...change } : line)));
  for (const text of [
    changed('account', { display_name: ' two  spaces' }),
    changed('account', { status: '' }),
    changed('account', { hides: [] }),
  ]) {
    await expect(importText(await openStore(), text)).rejects.toMatchObject({ code: 'DAMAGED' });
  }
});

it('the export of a held upgrade has the version of the previous release, which cannot have newer data', async () => {
  const store = new MemoryStore();
  await raiseSchema(store, 8);
  const { chat, join } = await startChat({ store });
  const ann = await join('ann');
  expect(await exportText(store)).toMatch(/^.*"version":8,/);
  await raiseSchema(store);
  expect(await exportText(store)).toMatch(/^.*"version":9,/);

  await chat.quiet.update(ann, { mentions: true, escalations: false });
  const text = await exportText(store);
  const lines = text.replace('"version":9', '"version":8').trim().split('\n').slice(0, -1);
  const mislabeled = sealed(lines.map((line) => JSON.parse(line) as CoreLine));
  const copy = await openStore();
  await expect(importText(copy, mislabeled)).rejects.toThrow('has an invalid format');
  await importText(copy, text);
  expect(await exportText(copy)).toContain('"escalations":false');
});

it('an export has quiet hours', async () => {
  const { chat, store, join } = await startChat();
  const [ann] = [await join('ann'), await join('ben')];
  const night = { days: [1, 7], start: 1_320, end: 420 };
  await chat.quiet.update(ann, {
    timeZone: 'Europe/Berlin',
    hours: [night],
    addPeople: ['ben'],
    addWords: ['Fire'],
    mentions: true,
    conversations: [{ conversationId: 'a'.repeat(22), hours: [night] }],
    until: 1_700_000_600_000,
  });
  const text = await exportText(store);
  const copy = await openStore();
  await importText(copy, text);
  expect(bodyOf(await exportText(copy))).toEqual(bodyOf(text));
  const quiet = await (await startChat({ store: copy })).chat.quiet.get(ann);
  expect(quiet).toEqual(await chat.quiet.get(ann));
  expect(quiet).toMatchObject({ hours: [night], people: [{ username: 'ben' }], words: ['Fire'] });
});
