import { day, hour } from '../../platform/time/durations.js';
import type { ChatClient } from '../chat-client.js';
import { hasReason } from '../client-error.js';
import { OnCallClient } from '../rpc/on-call-client.js';
import { LiveList, type ListModel } from '../state/live-list.js';
import { serverClock } from '../transport/server-clock.js';
import { copyNames, type CopyStore } from './copy-store.js';
import { readOnCallCopy, type OnCallCopy } from './on-call-copy.js';

/** In milliseconds. */
const pauses = {
  /** Maximum before a request, because a change and the end of an outage reach everybody at once. */
  spread: 10_000,
  /** Minimum between two fetches. */
  between: 10_000,
  /** Moves the period on, and finds changes without an event, such as a disabled account. */
  refresh: hour,
};
/** A calendar begins at midnight, and still has two weeks left a day later. */
const period = { before: day, after: 15 * day };
/** The limit of one request. Other people are shown by their usernames. */
const mostProfiles = 200;

type Dependencies = {
  readonly client: ChatClient;
  readonly model: ListModel;
  /** Already claimed. */
  readonly store: CopyStore;
  readonly signal: AbortSignal;
};

/** Saves who is on call after each connection and each change of a schedule, until the signal aborts. */
export async function syncOnCall({ client, model, store, signal }: Dependencies): Promise<void> {
  const { clock, random } = client;
  let saved: OnCallCopy | undefined;
  let hasChanged = false;
  let writing = Promise.resolve();
  const save = (copy: OnCallCopy | undefined): void => {
    saved = copy;
    const texts = new Map([[copyNames.onCall, copy && JSON.stringify(copy)]]);
    // If the store fails, the earlier copy stays, and still tells its age.
    writing = writing
      .then(async () => (signal.aborted ? undefined : store.write(texts)))
      .catch(() => undefined);
  };
  const load = async (): Promise<[]> => {
    await clock.wait(random.fraction() * pauses.spread, signal);
    signal.throwIfAborted();
    hasChanged = false;
    const copy = await fetchCopy(client, signal);
    save(copy && { ...copy, isOutdated: hasChanged });
    return [];
  };
  const markOutdated = (): void => {
    hasChanged = true;
    if (saved?.isOutdated === false) save({ ...saved, isOutdated: true });
  };
  // Nobody has followed the changes since the last writer stopped.
  saved = await readOnCallCopy(store, client.rewinds.generation).catch(() => undefined);
  markOutdated();
  const unlisten = model.on(({ type }) => type === 'schedulesChanged' && markOutdated());
  const list = new LiveList(load, { signal, clock, pause: () => pauses.between });
  list.start(model, 'schedulesChanged');
  while (!signal.aborted) {
    await clock.wait(pauses.refresh, signal);
    list.refresh();
  }
  unlisten();
}

/** Undefined for a guest, who must also lose an earlier copy. */
async function fetchCopy(
  client: ChatClient,
  signal: AbortSignal,
): Promise<Omit<OnCallCopy, 'isOutdated'> | undefined> {
  const options = { signal, patience: 0 };
  const time = client.clock.time() - serverClock.getError();
  const { generation } = client.rewinds;
  const until = time + period.after;
  try {
    const wanted = { startTime: time - period.before, endTime: until };
    const calendars = await OnCallClient.of(client).listCalendars(wanted, options);
    const shifts = calendars.flatMap((one) => one.shifts).sort((a, b) => a.start - b.start);
    const ids = [...new Set(shifts.map(({ accountId }) => accountId))].slice(0, mostProfiles);
    // The shifts are worth saving without the names.
    const profiles = ids.length > 0 ? await client.people.getProfiles(ids, options).catch(() => []) : [];
    const people = profiles.map(({ accountId, username, displayName, deleted, createTime }) => ({
      accountId,
      username,
      displayName,
      deleted,
      createTime,
      status: '',
    }));
    return { time, until, generation, calendars, people };
  } catch (error) {
    if (hasReason(error, 'MEMBERS_ONLY')) return undefined;
    throw error;
  }
}
