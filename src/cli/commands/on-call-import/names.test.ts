import { expect, it } from 'vitest';
import { uniqueNames } from './names.js';

const things = (...names: string[]) => names.map((name, i) => ({ id: `id${i}`, name }));

it('makes valid names, and avoids those that are taken or reserved', () => {
  const all = things("Ann's Straße #1!", 'Ben', 'Everyone', '運用', `${'x'.repeat(31)} y`);
  const names = uniqueNames(all, { noun: 'team', taken: new Set(['ben']) });
  expect([...names.values()]).toEqual([
    'anns-strasse-1',
    'ben-team',
    'everyone-team',
    'team',
    'x'.repeat(31),
  ]);
});

it('gives things with one name distinct names that depend only on their IDs', () => {
  const all = things('Ops', 'OPS', 'ops!');
  const names = uniqueNames(all, { noun: 'team' });
  expect(new Set(names.values()).size).toBe(3);
  for (const name of names.values()) expect(name).toMatch(/^ops-[0-9a-f]{4}$/);
  for (const [id, name] of uniqueNames(all.slice(1).reverse(), { noun: 'team' }))
    expect(name).toBe(names.get(id));
});
