import { describe, expect, it } from 'vitest';
import { begunFilter, conversationIn, queryOf, withoutFilters } from './filters.js';

/** `|` stands for the cursor. */
function typed(text: string) {
  return { text: text.replace('|', ''), cursor: text.indexOf('|') };
}

describe('a filter that is being typed', () => {
  it.each([
    ['from:|', 'from', '', 0, 5],
    ['lunch FROM:be|', 'from', 'be', 6, 13],
    ['from: be|', 'from', 'be', 0, 8],
    ['a or from:|', 'from', '', 5, 10],
    ['from:b|en lunch', 'from', 'ben', 0, 8],
    ['before:2026-1|', 'before', '2026-1', 0, 13],
  ])('is found in %s', (text, name, value, start, end) => {
    const { text: all, cursor } = typed(text);
    expect(begunFilter(all, cursor)).toEqual({ name, value, operator: '', start, end });
  });

  it.each(['from|', 'from:ben |', 'at 12:30|', 'depends on: pg|', 'xfrom:ben|', 'lunch| from:ben'])(
    'is not in %s',
    (text) => {
      const { text: all, cursor } = typed(text);
      expect(begunFilter(all, cursor)).toBeUndefined();
    },
  );

  it('is left out of the search, and only its name', () => {
    const search = (text: string) => {
      const { text: all, cursor } = typed(text);
      return queryOf({ filters: ['in:#ops'], text: all }, begunFilter(all, cursor));
    };
    expect(search('lunch from:be|')).toBe('in:#ops lunch');
    expect(search('has:fi| lunch')).toBe('in:#ops lunch');
    expect(search('lunch has:file|')).toBe('in:#ops lunch has:file');
    expect(search('lunch in:#"Night sh|')).toBe('in:#ops lunch');
    expect(search('lunch -from:be|')).toBe('in:#ops lunch');
    expect(search('lunch OR in:be|')).toBe('in:#ops lunch');
    expect(search('|')).toBe('in:#ops');
  });
});

describe('whole filters', () => {
  const take = (text: string) => {
    const { text: all, cursor } = typed(text);
    const taken = withoutFilters({ filters: ['has:link'], text: all }, cursor < 0 ? undefined : cursor);
    return [taken.filters.slice(1), `${taken.text.slice(0, taken.cursor)}|${taken.text.slice(taken.cursor)}`];
  };

  it.each([
    ['from:ben |', ['from:ben'], '|'],
    ['lunch from:ben |today', ['from:ben'], 'lunch |today'],
    ['from:ben| today', [], 'from:ben| today'],
    ['lunch from:ben "in:ops" in:#ops', ['from:ben', 'in:#ops'], 'lunch "in:ops" |'],
    ['from: |', [], 'from: |'],
    ['a -b -from:ben from: ann |', ['-from:ben', 'from: ann'], 'a -b |'],
    ['a OR b from:ann OR from:ben', ['from:ann OR from:ben'], 'a OR b |'],
    ['a OR from:ben', [], 'a OR from:ben|'],
    ['from:ben OR a', ['from:ben'], 'OR a|'],
    ['has:link |', [], '|'],
    ['on:2026-13-01 |', [], 'on:2026-13-01 |'],
  ])('leave the text: %s', (text, filters, rest) => {
    expect(take(text)).toEqual([filters, rest]);
  });
});

it.each(['', 'lunch '])('OR after %j joins a filter that has left the text', (text) => {
  expect(withoutFilters({ filters: ['has:link'], text: `${text}OR has:file` }, undefined)).toMatchObject({
    filters: ['has:link OR has:file'],
    text,
  });
});

it.each(['a -in:G', 'in:G OR in:ben'])('%s is not limited to the group', (query) => {
  expect(conversationIn(query, [{ id: 'G' }])).toEqual({ query });
});

it('searches an encrypted conversation on the device before the list has loaded', () => {
  expect(conversationIn('in:ge2ee-c-1 key', [])).toEqual({ query: 'key', conversationId: 'ge2ee-c-1' });
});

it.each(['in:ge2ee-c-1', 'in:#breach', 'in:#"big breach"'])('%s is searched on the device', (filter) => {
  const encrypted = { id: 'ge2ee-c-1', title: 'Big breach', group: { handle: 'breach' } };
  expect(conversationIn(`in:ben key ${filter}`, [encrypted])).toEqual({
    query: 'in:ben key',
    conversationId: encrypted.id,
  });
});
