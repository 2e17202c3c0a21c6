import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import type { Fixture } from './fixture.js';
import { reads, writes, type Row } from './row.js';

const name = 'primary';
const layer = { people: ['ann', 'ben'], start: '2020-01-06T09:00', turnHours: 168 };
const settings = { name, timeZone: 'Europe/Berlin', layers: [layer], owners: ['ann'] };

async function schedule(f: Fixture): Promise<{ name: string }> {
  await f.ann.createSchedule({ settings });
  return { name };
}

async function override(f: Fixture) {
  return {
    ...(await schedule(f)),
    shift: { username: 'dan', endTime: timestampFromMs(f.clock.now + 60_000) },
  };
}

// After a change, telling the people whose shifts have changed takes a read and three commits.
export const onCallRows: readonly Row[] = [
  reads('listSchedules', async (f) => schedule(f).then(() => ({}))),
  reads('getSchedule', schedule),
  reads('previewSchedule', () => ({ settings })),
  reads('getOnCall', schedule),
  reads('getOnCallSettings'),
  reads('getOnCallReport', async (f) => schedule(f).then(() => ({}))),
  writes('createSchedule', [8, 8], () => ({ settings })),
  writes('updateSchedule', [6, 6], async (f) => {
    await schedule(f);
    return { settings: { ...settings, layers: [{ ...layer, turnHours: 24 }] }, version: 1 };
  }),
  writes('deleteSchedule', [6, 6], schedule),
  writes('addOverride', [6, 6], override),
  writes('removeOverride', [6, 6], async (f) => {
    await f.ann.addOverride(await override(f));
    return { name, id: 1 };
  }),
  writes('swapShifts', [6, 6], async (f) => {
    const { calendar } = await f.ann.getSchedule(await schedule(f));
    const [first = {}, second = {}] = (calendar?.shifts ?? []).map(({ username, startTime, endTime }) => ({
      username,
      startTime,
      endTime,
    }));
    return { name, first, second };
  }),
  writes('setShiftReminder', [2, 2], () => ({ leadMinutes: 30 })),
  writes('createCalendarFeed', [2, 2]),
  writes('revokeCalendarFeed', [2, 2], async (f) => f.ann.createCalendarFeed().then(() => ({}))),
];
