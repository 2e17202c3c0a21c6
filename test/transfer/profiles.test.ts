import { expect, it } from 'vitest';
import type { Email } from '../../src/features/messaging/notifications/email/mail-service.js';
import { IdentityLinks } from '../../src/features/identity/single-sign-on/identities/identity-links.js';
import type { CoreLine } from '../../src/export-format/export-line.js';
import {
  newForms,
  bodyOf,
  exportText,
  importText,
  openStore,
  sealed,
  answersOf,
} from '../testkit/data/transfer.js';
import { say, startChat } from '../testkit/domain/test-chat.js';

it('an export has names and statuses, and version 3 only then', async () => {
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
  expect(before).toContain('"version":1');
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
  expect(named).toContain('"version":3');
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
  expect(await newForms(store)).toEqual([]);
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
    changed('header', { version: 2 }),
  ]) {
    await expect(importText(await openStore(), text)).rejects.toMatchObject({ code: 'DAMAGED' });
  }
});

it('an export has quiet hours', async () => {
  const { chat, store, join } = await startChat();
  const [ann] = [await join('ann'), await join('ben')];
  const night = { days: [1, 7], start: 1_320, end: 420 };
  await chat.quiet.update(ann, {
    ...{ timeZone: 'Europe/Berlin', hours: [night], addPeople: ['ben'], addWords: ['Fire'], mentions: true },
    ...{ conversations: [{ conversationId: 'a'.repeat(22), hours: [night] }], until: 1_700_000_600_000 },
  });
  const text = await exportText(store);
  expect(text).toContain('"version":3');
  const copy = await openStore();
  await importText(copy, text);
  expect(bodyOf(await exportText(copy))).toEqual(bodyOf(text));
  const quiet = await (await startChat({ store: copy })).chat.quiet.get(ann);
  expect(quiet).toEqual(await chat.quiet.get(ann));
  expect(quiet).toMatchObject({ hours: [night], people: [{ username: 'ben' }], words: ['Fire'] });
});
