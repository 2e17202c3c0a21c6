import { createHash } from 'node:crypto';
import { day } from '../../../platform/time/durations.js';
import type { ChatContext } from '../../context/chat-context.js';
import { confirmedTime } from '../../context/confirmed-time.js';
import type { ClientKind } from '../../context/types.js';
import { readRow } from '../../store-access/read-rows.js';
import { transact, type Transaction } from '../../store-access/transaction.js';
import type { DevicesRecord } from '../../tables/session-tables.js';
import { tables } from '../../tables/tables.js';

/** Milliseconds after its last login for which a device is known. */
const memory = 400 * day;
const maxDevices = 100;

/** What somebody logs in with, as far as the server can tell. */
export type DeviceInUse = {
  readonly client: ClientKind;
  /** Such as "Firefox" and "Android"; '': unknown. */
  readonly browser: string;
  readonly system: string;
  /** A random text that a browser keeps; '': none. */
  readonly id: string;
  /** The network that it is in. */
  readonly network: string;
};

type Arrival = {
  /** Stored with the session, so that the device can be forgotten with it. */
  readonly name: string;
  readonly isNew: boolean;
};

const none: DevicesRecord = { devices: [], times: [], programTime: 0 };

/**
 * Recognises the devices on which an account was used before. A browser is recognised by the text that it keeps. Others are
 * recognised by their name and network. Scripts may log in from another machine each time, so that programs are reported
 * once a day at most.
 */
export class KnownDevices {
  constructor(private readonly context: Pick<ChatContext, 'store' | 'now'>) {}

  /** `isFirst`: the account has no other sessions, so that there is nobody to tell. */
  async arrive(
    tx: Transaction,
    accountId: string,
    deviceName: string,
    device: DeviceInUse,
    isFirst: boolean,
  ): Promise<Arrival> {
    const now = this.context.now();
    const place = tables.devices.at(accountId);
    const stored = await readRow(this.context.store, place);
    const { devices, times, programTime } = stored?.record ?? none;
    const name = nameOf(accountId, deviceName, device);
    const last = times[devices.indexOf(name)] ?? 0;
    const isProgram = device.client !== 'browser';
    const isUnknown = last < now - memory && !(isFirst && !stored);
    const isNew = isUnknown && !(isProgram && programTime > now - day);
    if (last > now - day) return { name, isNew };
    const kept = devices
      .map((one, i) => ({ one, time: times[i] ?? 0 }))
      .filter(({ one, time }) => one !== name && time >= confirmedTime(this.context) - memory)
      .slice(1 - maxDevices);
    tx.check(place, stored);
    tx.put(place, {
      devices: [...kept.map(({ one }) => one), name],
      times: [...kept.map(({ time }) => time), now],
      programTime: isNew && isProgram ? now : programTime,
    });
    return { name, isNew };
  }

  /**
   * Call this after new devices were confirmed or logged out, so that the account's clients learn of it. `strange`: devices
   * that count as new if they come back.
   */
  async change(accountId: string, strange: readonly string[]): Promise<void> {
    await transact(this.context.store, async (tx) => {
      const stored = await tx.readRow(tables.devices.at(accountId));
      if (!stored) return;
      const { devices, times } = stored.record;
      const kept = devices.flatMap((one, i) => (strange.includes(one) ? [] : [i]));
      tx.put(stored, {
        ...stored.record,
        devices: kept.map((i) => devices[i] ?? ''),
        times: kept.map((i) => times[i] ?? 0),
      });
      tx.useReserve();
    });
  }
}

/** A hash, which differs between accounts. */
function nameOf(
  accountId: string,
  deviceName: string,
  { client, id, browser, system, network }: DeviceInUse,
): string {
  const isBrowser = client === 'browser';
  const signs =
    isBrowser && id !== '' ? ['id', id] : [isBrowser ? client : '', browser, system, deviceName, network];
  const hash = createHash('sha256').update([accountId, ...signs].join('\0'));
  return hash.digest('base64url').slice(0, 16);
}
