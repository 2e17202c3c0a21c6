import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { newAccountId } from '../../src/chat/context/ids.js';
import { tables } from '../../src/chat/tables/tables.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { allPages, login, password, startChat, type TestChat } from '../testkit/domain/test-chat.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

const refusal = (reason: string) => ({ name: 'ChatError', reason });

async function startPeople(names: Readonly<Record<string, string>> = {}): Promise<TestChat> {
  const store = new MemoryStore();
  await raiseSchema(store);
  const started = await startChat({ store });
  for (const [username, displayName] of Object.entries(names)) {
    await started.chat.profiles.set(await started.join(username), { displayName });
  }
  return started;
}

async function found({ chat }: TestChat, text: string, pageSize = 2): Promise<string[]> {
  const people = await allPages((pageToken) => chat.profiles.find({ text, pageSize, pageToken }));
  return people.map(({ username }) => username);
}

describe('a profile', () => {
  it('is seen by everybody in accounts, lists and profiles, and keeps what is not set', async () => {
    const { chat, join, clock } = await startPeople();
    const ann = await join('Ann');
    const set = await chat.profiles.set(ann, { displayName: '  Ann \u3000 Baker ', status: 'on call 📟' });
    const profile = {
      accountId: ann.accountId,
      username: 'Ann',
      displayName: 'Ann Baker',
      status: 'on call 📟',
      deleted: false,
      createTime: clock.now,
    };
    expect(set).toEqual(profile);
    expect(await chat.profiles.get([ann.accountId])).toEqual([profile]);
    const shown = { username: 'Ann', displayName: 'Ann Baker', status: 'on call 📟' };
    expect(await chat.accounts.get('ann')).toMatchObject(shown);
    const page = { pageSize: 0, pageToken: '' };
    expect((await chat.accounts.list({ ...page, pattern: 'a*' })).items).toMatchObject([shown]);
    expect(await chat.profiles.set(ann, { status: '' })).toEqual({ ...profile, status: '' });
    await chat.accounts.changePassword(ann, { oldPassword: password, newPassword: 'another one' });
    expect(await chat.profiles.set(ann, {})).toEqual({ ...profile, status: '' });
  });

  it('is told for each id that was asked for, in their order', async () => {
    const { chat, join } = await startPeople();
    const [ann, ben] = [await join('ann'), await join('ben')];
    await chat.profiles.set(ben, { displayName: 'Ben' });
    await chat.accounts.delete(ben, { password });
    const again = await join('ben');
    const unknown = newAccountId((count) => new Uint8Array(count));
    const ids = [again, ben, ann, again].map(({ accountId }) => accountId);
    const profiles = await chat.profiles.get([...ids, unknown, '', '../..']);
    expect(profiles.map(({ username }) => username)).toEqual(['ben', '', 'ann', 'ben', '', '', '']);
    expect(profiles.map(({ displayName }) => displayName).join('')).toBe('');
    expect(profiles.map(({ deleted }) => deleted)).toEqual([false, true, false, false, true, true, true]);
    const many = Array.from({ length: 201 }, () => ann.accountId);
    expect(await chat.profiles.get(many.slice(1))).toHaveLength(200);
    await expect(chat.profiles.get(many)).rejects.toMatchObject(refusal('PROFILES_TOO_MANY'));
  });

  it.each([
    ['x'.repeat(65), 'DISPLAY_NAME_TOO_LONG'],
    ['Ann\nBaker', 'DISPLAY_NAME_INVALID'],
    ['Ann\u202erekaB', 'DISPLAY_NAME_INVALID'],
    ['Ann \u2067', 'DISPLAY_NAME_INVALID'],
    ['\u200b\u3164\u2800', 'DISPLAY_NAME_INVALID'],
    ['half \ud83d', 'DISPLAY_NAME_INVALID'],
    ['@ben', 'DISPLAY_NAME_INVALID'],
    [' #ops', 'DISPLAY_NAME_INVALID'],
  ])('refuses the name %j', async (displayName, reason) => {
    const { chat, join } = await startPeople();
    const ann = await join('ann');
    await expect(chat.profiles.set(ann, { displayName })).rejects.toMatchObject(refusal(reason));
    const status = displayName.replace(/^ ?[@#]/, '\t').padEnd(101, displayName.length > 64 ? 'x' : ' ');
    await expect(chat.profiles.set(ann, { status })).rejects.toMatchObject(
      refusal(reason.replace('DISPLAY_NAME', 'STATUS')),
    );
    expect((await chat.profiles.get([ann.accountId]))[0]).toMatchObject({ displayName: '', status: '' });
  });

  it('takes names as people have them', async () => {
    const { chat, join } = await startPeople();
    const ann = await join('ann');
    for (const displayName of ['😀'.repeat(64), 'علي رضا', 'می‌خواهم', "Seán O'Néill-李", '👩‍👩‍👧 Baker', '']) {
      expect(await chat.profiles.set(ann, { displayName })).toMatchObject({ displayName });
    }
  });

  it('is gone with the account, also from a deletion that was begun only', async () => {
    const { chat, join, store } = await startPeople();
    const ann = await join('ann');
    await chat.profiles.set(ann, { displayName: 'Ann Baker', status: 'secret', title: 'secret agent' });
    const written: string[] = [];
    const stop = new AbortController();
    const { revision } = await store.read([]);
    const seen = (async () => {
      for await (const { changes } of store.changes(revision, { signal: stop.signal })) {
        for (const change of changes) {
          if (change.type === 'put') written.push(Buffer.from(change.value).toString());
          else if (Buffer.from(tables.account.key('ann')).equals(change.key)) return;
        }
      }
    })();
    await chat.accounts.delete(ann, { password });
    await seen;
    stop.abort();
    expect(written.length).toBeGreaterThan(1);
    expect(written.filter((value) => /Baker|secret/.test(value))).toEqual([]);
  });
});

describe('finding people', () => {
  const people = {
    'ann-marie': '',
    ann: 'Zoë Ångström',
    annabel: 'Smith',
    ben: 'Annette Ångström',
    cleo: 'Joanna',
    dora: 'Mary Ann',
    'eve.ann': '',
    finn: 'Søren Ołdak',
    gus: '山田太郎',
  };

  it('tells the exact username first, then those that begin with it, then everybody else', async () => {
    const started = await startPeople(people);
    const expected = ['ann', 'ann-marie', 'annabel', 'ben', 'dora', 'eve.ann'];
    for (const pageSize of [1, 2, 3, 4, 200]) expect(await found(started, 'ann', pageSize)).toEqual(expected);
    expect(await found(started, ' @ANN ')).toEqual(expected);
  });

  it('looks at words, without regard to case, width and accents', async () => {
    const started = await startPeople(people);
    expect(await found(started, 'angstrom')).toEqual(['ann', 'ben']);
    expect(await found(started, 'ÅNG zoe')).toEqual(['ann']);
    expect(await found(started, 'ａｎｇ ann')).toEqual(['ann', 'ben']);
    expect(await found(started, 'soren old')).toEqual(['finn']);
    expect(await found(started, '太郎')).toEqual(['gus']);
    expect(await found(started, 'strom')).toEqual([]);
    expect(await found(started, 'a*')).toEqual([]);
    const { items } = await started.chat.profiles.find({
      text: 'STROM ann',
      withinWords: true,
      pageSize: 0,
      pageToken: '',
    });
    expect(items.map(({ username }) => username)).toEqual(['ann', 'ben']);
    expect(await found(started, '')).toEqual(Object.keys(people).sort());
  });

  it('finds members of a group by the same words', async () => {
    const started = await startPeople(people);
    const { chat } = started;
    const ann = await login(chat, 'ann');
    const usernames = Object.keys(people).filter((name) => name !== 'eve.ann');
    const group = { title: 'All', usernames, clientGroupId: '' };
    const { id: conversationId } = await chat.groups.create(ann, group);
    const members = async (text: string) => {
      const request = { conversationId, pattern: 'nobody', text, pageSize: 2, banned: false };
      const all = await allPages((pageToken) => chat.groups.listMembers(ann, { ...request, pageToken }));
      return all.map(({ username }) => username);
    };
    expect(await members('ann')).toEqual(['ann', 'ann-marie', 'annabel', 'ben', 'dora']);
    expect(await members('ångstrom')).toEqual(['ann', 'ben']);
    await chat.groups.removeMember(ann, { conversationId, username: 'ben', ban: false });
    expect(await members('angstrom')).toEqual(['ann']);
    await expect(members('x'.repeat(129))).rejects.toMatchObject(refusal('SEARCH_TEXT_TOO_LONG'));
  });

  it('finds nobody who is being deleted, and refuses a long text', async () => {
    const started = await startPeople(people);
    await started.chat.accounts.delete(await login(started.chat, 'ben'), { password });
    expect(await found(started, 'angstrom')).toEqual(['ann']);
    await expect(found(started, 'x'.repeat(129))).rejects.toMatchObject(refusal('SEARCH_TEXT_TOO_LONG'));
  });

  it('has everybody once on any pages, whatever the names are', async () => {
    const word = fc.constantFrom('an', 'ann', 'Ánn', 'b', 'Bo', 'ＡＮ');
    const name = fc.array(word, { minLength: 1, maxLength: 3 }).map((words) => words.join(' '));
    const ascii = fc.string({ unit: fc.constantFrom('a', 'n', 'b', '.', '-'), minLength: 1, maxLength: 4 });
    await fc.assert(
      fc.asyncProperty(
        fc.dictionary(ascii, name, { maxKeys: 12, noNullPrototype: true }),
        name,
        fc.integer({ min: 1, max: 4 }),
        async (names, text, pageSize) => {
          const started = await startPeople(names);
          const all = await found(started, text, 200);
          expect(await found(started, text, pageSize)).toEqual(all);
          expect(new Set(all).size).toBe(all.length);
          const beginning = text
            .normalize('NFKD')
            .replace(/\u0301/g, '')
            .toLowerCase();
          const first = Object.keys(names).filter((one) => one.startsWith(beginning));
          expect(all.slice(0, first.length)).toEqual(first.sort());
          await started.chat.close();
        },
      ),
      { numRuns: 60, seed: 7, endOnFailure: true },
    );
  });
});
