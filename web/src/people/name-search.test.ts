import { expect, it } from 'vitest';
import type { PeopleClient } from '../../../src/client/rpc/people-client.js';
import { profileOf } from '../../../src/client/people.js';
import type { Account, Profile } from '../../../src/client/types.js';
import { wildcard } from '../../../src/client/input/wildcard.js';
import { NameSearch } from './name-search.js';
import { peopleOf } from './people-search.js';

const everybody = ['abben', 'ben', 'ben2', 'benno', 'cleo', 'dr.ben', 'zed'];

function account(username: string): Account {
  return { id: `id of ${username}`, username, createTime: 0 };
}

const zed = profileOf(account('zed'));

/** Answers like a server, two names a page, and an empty page before the last one. */
function server(asked: string[] = []) {
  const listAccounts = ({ pattern, pageToken = '' }: { pattern: string; pageToken?: string | undefined }) => {
    asked.push(`${pattern} ${pageToken}`.trim());
    const all = everybody.filter((name) => wildcard(pattern, name));
    const from = Number(pageToken || 0);
    const items = all.slice(from, from + 2).map(account);
    return Promise.resolve({ items, nextPageToken: from < all.length ? String(from + 2) : '' });
  };
  const find: PeopleClient['find'] = async ({ text, withinWords, pageToken }) => {
    const page = await listAccounts({ pattern: `${withinWords ? '*' : ''}${text}*`, pageToken });
    return { ...page, items: page.items.map(profileOf) };
  };
  return { people: { find } as PeopleClient, listAccounts };
}

const names = (search: NameSearch<Profile>) => search.getSnapshot().found.map(({ username }) => username);

it('finds who begins with it before who has it elsewhere, and nobody twice', async () => {
  const search = new NameSearch(peopleOf(server()), 'ben');
  await search.loadMore();
  expect(names(search)).toEqual(['ben', 'ben2', 'benno', 'abben', 'dr.ben']);
  expect(search.getSnapshot()).toMatchObject({ hasMore: false, loading: false, problem: '' });
});

it('takes wildcards as they are', async () => {
  const asked: string[] = [];
  const search = new NameSearch(peopleOf(server(asked)), '?e*');
  await search.loadMore();
  expect(names(search)).toEqual(['ben', 'ben2', 'benno', 'zed']);
  expect(new Set(asked.map((one) => one.split(' ')[0]))).toEqual(new Set(['?e*']));
});

it('finds everybody by nothing, and names with an @ before them', async () => {
  const all = new NameSearch(peopleOf(server(), zed), '');
  await all.loadMore();
  await all.loadMore();
  expect(names(all)).toEqual(['zed', ...everybody.filter((name) => name !== 'zed')]);
  const ben = new NameSearch(peopleOf(server(), zed), '@ben');
  await ben.loadMore();
  expect(names(ben)[0]).toBe('ben');
});

it('finds notes to oneself by what they are called', async () => {
  for (const query of ['notes', 'Yourself', '@myself']) {
    const search = new NameSearch(peopleOf(server(), zed), query);
    await search.loadMore();
    expect(names(search)).toEqual(['zed']);
  }
});

it('finds by the beginnings of words in names first, then by any part of them', async () => {
  const find = ({ withinWords = false }) => {
    const found = withinWords ? [zed, profileOf(account('abben'))] : [zed];
    return Promise.resolve({ items: found, nextPageToken: '' });
  };
  const people = { find } as unknown as PeopleClient;
  const search = new NameSearch(peopleOf({ ...server(), people }), 'ben');
  await search.loadMore();
  expect(names(search)).toEqual(['zed', 'abben']);
});
