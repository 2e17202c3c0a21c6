import { Code, createRouterTransport } from '@connectrpc/connect';
import { expect, it, onTestFinished } from 'vitest';
import { plainRandom, refusal } from '../../../test/testkit/client/scripted-servers.js';
import { FakeClock } from '../../../test/testkit/time/fake-clock.js';
import { OnCallService, ScheduleCalendarSchema, ScheduleSchema } from '../../api/holdfast/v1/on_call_pb.js';
import type { ScheduleCalendar, Shift } from '../../model/content/on-call.js';
import { day, hour, minute } from '../../platform/time/durations.js';
import { encodePlain } from '../../wire/encode-plain.js';
import { encodeCalendar, encodeSchedule } from '../../wire/on-call.js';
import { Listeners } from '../async/listeners.js';
import { ChatClient } from '../chat-client.js';
import type { ChatSnapshot } from '../state/chat-snapshot.js';
import type { ChatEvent } from '../types.js';
import { copyNames, type CopyStore } from './copy-store.js';
import { calendarsAt, readOnCallCopy } from './on-call-copy.js';
import { syncOnCall } from './on-call-sync.js';

const start = new FakeClock().time();

function shift(username: string, from: number, to: number): Shift {
  return { accountId: username, username, start: start + from * day, end: start + to * day, layer: 1 };
}

/** The first person has one week, nobody the day after it, and Ben the rest. */
function calendar(first: string): ScheduleCalendar {
  const [current, next] = [shift(first, 0, 7), shift('ben', 8, 16)];
  const gap = { start: current.end, end: next.start, reason: 'vacant' } as const;
  const settings = { name: 'primary', timeZone: 'UTC', layers: [], owners: [], version: 1 };
  const warnings = [{ type: 'gap', count: 1, ...gap } as const];
  const schedule = {
    ...settings,
    teams: [],
    currentShifts: [current],
    current,
    next,
    own: current,
    warnings,
    mayEdit: true,
    mayOverride: true,
  };
  return { schedule, shifts: [current, next], gaps: [gap], overrides: [], now: start };
}

function setUp() {
  const clock = new FakeClock();
  const server = { first: 'ann', isFull: false, onRequest: (): void => undefined };
  const requests: string[] = [];
  const respond = (request: string): ScheduleCalendar => {
    const response = calendar(server.first);
    requests.push(request);
    server.onRequest();
    return response;
  };
  const transport = createRouterTransport(({ service }) =>
    service(OnCallService, {
      listSchedules: () =>
        server.isFull
          ? { schedules: [encodePlain(ScheduleSchema, encodeSchedule(respond('list').schedule))] }
          : { calendars: [encodePlain(ScheduleCalendarSchema, encodeCalendar(respond('list')))] },
      getSchedule: () => ({ calendar: encodePlain(ScheduleCalendarSchema, encodeCalendar(respond('get'))) }),
    }),
  );
  const client = ChatClient.create({
    servers: ['a'],
    addresses: 'grpc',
    exchange: false,
    createTransport: () => transport,
    clock,
    random: plainRandom(),
  });
  const texts = new Map<string, string | undefined>();
  const store = {
    read: (name) => Promise.resolve(texts.get(name)),
    write: (changes) => Promise.resolve(changes.forEach((text, name) => texts.set(name, text))),
  } as CopyStore;
  const events = new Listeners<ChatEvent>();
  const model = {
    getSnapshot: () => ({ connection: { state: 'connected' } }) as ChatSnapshot,
    subscribe: () => () => undefined,
    on: (listener: (event: ChatEvent) => void) => events.add(listener),
  };
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  void syncOnCall({ client, model, store, signal: stop.signal });
  const change = (first: string): void => {
    server.first = first;
    events.call({ type: 'schedulesChanged' });
  };
  const read = async () => readOnCallCopy(store, 0);
  const first = async () => (await read())?.calendars[0]?.shifts[0]?.username;
  return { clock, server, requests, store, stop, change, read, first };
}

it('saves two weeks, follows a burst of changes with one request, and refreshes every hour', async () => {
  const { clock, requests, stop, change, read, first } = setUp();
  await clock.pass(minute);
  expect((await read())?.until).toBeGreaterThan(start + 14 * day);
  for (const name of ['cat', 'dan', 'eve']) change(name);
  await clock.pass(minute);
  expect([await first(), requests]).toEqual(['eve', ['list', 'list']]);
  await clock.pass(hour);
  stop.abort();
  change('ann');
  await clock.pass(2 * hour);
  expect([await first(), requests.length]).toEqual(['eve', 3]);
});

it('keeps a copy whose update fails, marks it as outdated, and tries again', async () => {
  const { clock, server, change, read, first } = setUp();
  await clock.pass(minute);
  server.onRequest = () => {
    throw refusal(Code.Unavailable, 'STORE_UNAVAILABLE');
  };
  change('cat');
  await clock.pass(minute);
  expect([await first(), await read()]).toMatchObject(['ann', { isOutdated: true, time: start }]);
  server.onRequest = () => undefined;
  await clock.pass(2 * minute);
  expect([await first(), await read()]).toMatchObject(['cat', { isOutdated: false }]);
});

it('asks for each schedule whose shifts did not fit into the list', async () => {
  const { clock, server, requests, first } = setUp();
  server.isFull = true;
  await clock.pass(minute);
  expect([await first(), requests]).toEqual(['ann', ['list', 'get']]);
});

it('erases the shifts of somebody who has become a guest, and ignores those from before a restore', async () => {
  const { clock, server, store, read } = setUp();
  await clock.pass(minute);
  expect([await read(), await readOnCallCopy(store, 1)]).toEqual([expect.anything(), undefined]);
  server.onRequest = () => {
    throw refusal(Code.PermissionDenied, 'MEMBERS_ONLY');
  };
  await clock.pass(hour);
  expect(await read()).toBeUndefined();
});

it('follows handoffs without a server, and says nothing about the time after its period', async () => {
  const { clock, read } = setUp();
  await clock.pass(minute);
  const copy = (await read()) ?? expect.fail();
  const after = (days: number) => calendarsAt(copy, 'ann', start + days * day)?.[0]?.schedule;
  const people = (days: number) =>
    [after(days)?.current, after(days)?.next, after(days)?.own].map((one) => one?.username);
  expect([people(6), people(7), people(8)]).toEqual([
    ['ann', 'ben', 'ann'],
    [undefined, 'ben', undefined],
    ['ben', undefined, undefined],
  ]);
  expect(after(7)).toMatchObject({ warnings: [{ type: 'gap' }], mayEdit: false, mayOverride: false });
  expect([after(8)?.warnings, after(15)]).toEqual([[], undefined]);
});

it('lists everyone who is on call, and applies a planned change when its time has come', () => {
  const one = calendar('ann');
  const shifts = [shift('ann', 0, 7), { ...shift('cat', 2, 9), layer: 2 }, shift('ben', 8, 16)];
  const settings = { name: 'primary', timeZone: 'Asia/Tokyo', layers: [], owners: [] };
  const planned = { settings, effectiveTime: start + 8 * day };
  const calendars = [{ ...one, shifts, schedule: { ...one.schedule, planned } }];
  const copy = {
    time: start,
    until: start + 15 * day,
    generation: 0,
    isOutdated: false,
    calendars,
    people: [],
  };
  const after = (days: number) => {
    const schedule = calendarsAt(copy, 'ann', start + days * day)?.[0]?.schedule;
    return [schedule?.currentShifts.map(({ username }) => username), schedule?.timeZone, !!schedule?.planned];
  };
  expect([after(1), after(3), after(8)]).toEqual([
    [['ann'], 'UTC', true],
    [['ann', 'cat'], 'UTC', true],
    [['ben', 'cat'], 'Asia/Tokyo', false],
  ]);
});

it('opens a copy from a client that knows only one person on call', async () => {
  const { store, stop, read } = setUp();
  stop.abort();
  const { teams: _, currentShifts, ...schedule } = calendar('ann').schedule;
  const copy = { generation: 0, calendars: [{ ...calendar('ann'), schedule }] };
  await store.write(new Map([[copyNames.onCall, JSON.stringify(copy)]]));
  expect((await read())?.calendars[0]?.schedule).toMatchObject({ teams: [], currentShifts });
});
