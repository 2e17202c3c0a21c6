import { expect, it } from 'vitest';
import { failoverTo, hang, type ScriptedServer } from '../../test/testkit/client/scripted-servers.js';
import { quiet } from '../../test/testkit/time/fake-clock.js';
import { People } from './people.js';
import { PeopleClient } from './rpc/people-client.js';

const minute = 60_000;

/**
 * Starts `People` with profiles by account id, which is the username in capitals. Also returns the requested
 * ids.
 */
function start(names: Record<string, string>, answer?: () => unknown) {
  const asked: (readonly string[])[] = [];
  const profile = (accountId: string) => {
    const username = accountId.toLowerCase();
    return { accountId, username, displayName: names[accountId] ?? '', deleted: !(accountId in names) };
  };
  const people: ScriptedServer['people'] = {
    getProfiles: async ({ accountIds }) => {
      asked.push(accountIds);
      await answer?.();
      return { profiles: accountIds.map(profile) };
    },
  };
  const { clock, failover } = failoverTo([{ people }]);
  const getAccount = (username: string) => {
    asked.push([username]);
    return Promise.resolve({ id: username.toUpperCase(), username, createTime: 0, displayName: 'Looked up' });
  };
  const stop = new AbortController();
  const known = new People({ people: new PeopleClient(failover), getAccount, clock }, stop.signal);
  let changes = 0;
  known.subscribe(() => (changes += 1));
  const nameOf = (accountId: string) => known.nameOf({ accountId, username: accountId.toLowerCase() });
  return { known, asked, clock, nameOf, stop, changes: () => changes };
}

it('answers at once, and asks once for everybody who is drawn together', async () => {
  const { asked, nameOf, changes } = start({ ANN: 'Ann Baker', BEN: '' });
  const draw = () => ['ANN', 'BEN', 'ANN', 'GONE'].map(nameOf);
  expect(draw()).toEqual(['ann', 'ben', 'ann', 'gone']);
  await quiet();
  expect(draw()).toEqual(['Ann Baker', 'ben', 'Ann Baker', 'gone']);
  await quiet();
  expect(asked).toEqual([['ANN', 'BEN', 'GONE']]);
  expect(changes()).toBe(1);
});

it('tells two people of one name apart, also where it is the username of one', async () => {
  const { nameOf } = start({ ANN: 'Ben', EVE: 'ben', BEN: '', CAT: 'Cat' });
  const all = ['ANN', 'EVE', 'BEN', 'CAT'];
  all.forEach(nameOf);
  await quiet();
  expect(all.map(nameOf)).toEqual(['Ben (@ann)', 'ben (@eve)', 'ben', 'Cat']);
});

it('asks again after a while and after a new connection, and shows what it knew until then', async () => {
  const names: Record<string, string> = { ANN: 'Ann' };
  const { known, asked, clock, nameOf } = start(names);
  nameOf('ANN');
  await quiet();
  names.ANN = 'Anna';
  await clock.pass(minute / 2);
  expect(nameOf('ANN')).toBe('Ann');
  await quiet();
  expect(asked).toHaveLength(1);
  await clock.pass(minute / 2);
  expect(nameOf('ANN')).toBe('Ann');
  await quiet();
  expect(nameOf('ANN')).toBe('Anna');
  known.refresh();
  expect(nameOf('ANN')).toBe('Anna');
  await quiet();
  expect(asked).toHaveLength(3);
});

it('follows a new name within a minute, with one question for all who are shown', async () => {
  const names: Record<string, string> = { ANN: 'Ann', BEN: 'Ben' };
  const { known, asked, clock, nameOf } = start(names);
  const draw = () => ['ANN', 'BEN'].map(nameOf);
  let seen = draw();
  const stop = known.subscribe(() => (seen = draw()));
  await quiet();
  expect(seen).toEqual(['Ann', 'Ben']);
  names.ANN = 'Anna';
  await clock.pass(minute);
  await quiet();
  expect(seen).toEqual(['Anna', 'Ben']);
  expect(asked).toEqual([
    ['ANN', 'BEN'],
    ['ANN', 'BEN'],
  ]);
  stop();
  // Nobody is shown any more.
  await clock.pass(10 * minute);
  expect(asked.length).toBeLessThanOrEqual(3);
});

it('holds a page up until its names are known, but not for long', async () => {
  const quick = start({ ANN: 'Ann' });
  const page = { items: ['ANN'], nextPageToken: '' };
  const who = (id: string) => [id];
  expect(await quick.known.with(Promise.resolve(page), who)).toBe(page);
  expect(quick.nameOf('ANN')).toBe('Ann');
  const slow = start({ ANN: 'Ann' }, hang);
  expect(await slow.clock.run(slow.known.with(Promise.resolve(page), who))).toBe(page);
  expect(slow.clock.now()).toBeLessThan(500);
  expect(slow.nameOf('ANN')).toBe('ann');
});

it('asks in parts for many, and forgets the oldest ones of very many', async () => {
  const ids = Array.from({ length: 5_100 }, (_, i) => `P${i}`);
  const { asked, nameOf, known } = start(Object.fromEntries(ids.map((id) => [id, `Name ${id}`])));
  ids.forEach(nameOf);
  for (let i = 0; i < 20; i += 1) await quiet();
  expect(Math.max(...asked.map(({ length }) => length))).toBe(200);
  expect(asked.flat()).toHaveLength(5_100);
  expect(known.of('P5099')?.displayName).toBe('Name P5099');
  expect(known.of('P0')).toBeUndefined();
});

it('finds somebody by the username, who is looked up once', async () => {
  const { known, asked } = start({});
  expect(known.called('Dora')).toBeUndefined();
  expect(known.called('dora')).toBeUndefined();
  await quiet();
  expect(known.called('DORA')?.displayName).toBe('Looked up');
  expect(asked).toEqual([['dora']]);
});

it('drops a status when it expires, also if no server responds', async () => {
  const { known, clock, changes } = start({}, hang);
  const ann = { accountId: 'ANN', username: 'ann', displayName: '', deleted: false, createTime: 0 };
  known.learn([{ ...ann, status: 'At lunch', statusExpireTime: clock.time() + 10_000 }]);
  await quiet();
  expect(known.of('ANN')?.status).toBe('At lunch');
  const before = changes();
  await clock.pass(10_000);
  expect(changes()).toBe(before + 1);
  expect(known.called('ann')).toEqual({ ...ann, status: '' });
});
