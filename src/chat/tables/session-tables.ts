import { botReaches, botScopes } from '../../model/bots.js';
import type { BotReach, BotScope } from '../../model/bots.js';
import { isoTime } from '../context/iso-time.js';
import type { ClientKind, Time } from '../context/types.js';
import { defineRecord, kinds } from './record.js';
import { keyIn } from './partitions.js';
import { defineTable } from './table.js';

const { text, number, flag, listOf, oneOf } = kinds;

/** The key has the session id. */
export type SessionRecord = {
  readonly deviceName: string;
  readonly createTime: Time;
  readonly expireTime: Time;
  /** Copied from the account, so that a call needs to read only its session. */
  readonly silenced: boolean;
  readonly guest: boolean;
  /** What uses the session; '': unknown. */
  readonly client: ClientKind | '';
  readonly browser: string;
  readonly system: string;
  /** IP address of the last use that was written. */
  readonly address: string;
  /** How `DevicesRecord` calls the device; '': unknown. */
  readonly device: string;
  /** The account was not used on this device before, and its owner has not confirmed it yet. */
  readonly isNew: boolean;
  /** The session is a bot's token, which permits this. Missing or '': it is a person's. */
  readonly scope?: BotScope | '';
  readonly reach?: BotReach;
  /** Since schema 6: opened while the person's provider was down. Never renewed. */
  readonly breakGlass?: boolean | undefined;
  /** Since schema 6: see BotToken. */
  readonly urgentAlerts?: boolean | undefined;
  /** Since schema 7: see BotToken. */
  readonly urgent?: boolean | undefined;
  /** Since schema 8: a person's token that can only manage the on-call setup. */
  readonly onCallToken?: boolean | undefined;
};

/** The devices on which the account was used, as parallel lists (src/chat/auth/sessions/known-devices.ts). */
export type DevicesRecord = {
  /** Hashes. */
  readonly devices: readonly string[];
  /** Last logins. */
  readonly times: readonly Time[];
  /** When the account's devices were last told of a login by a program. */
  readonly programTime: Time;
};

/** The origins of recent login attempts, as parallel lists (src/chat/auth/passwords/login-delays.ts). */
export type LoginsRecord = {
  readonly names: readonly string[];
  readonly known: readonly boolean[];
  readonly failures: readonly number[];
  readonly times: readonly Time[];
  readonly strangersDue: Time;
};

const session = defineRecord<SessionRecord>(
  'session',
  9,
  {
    ...{ deviceName: text, createTime: number, expireTime: number, silenced: flag, guest: flag },
    client: oneOf('', 'browser', 'command-line', 'terminal', 'program'),
    ...{ browser: text, system: text, address: text, device: text, isNew: flag },
    scope: oneOf('', ...botScopes),
    breakGlass: flag,
    urgentAlerts: flag,
    reach: oneOf(...botReaches),
    urgent: flag,
    onCallToken: flag,
  },
  {
    silenced: { since: 2, before: false },
    guest: { since: 2, before: false },
    client: { since: 3, before: '' },
    browser: { since: 3, before: '' },
    system: { since: 3, before: '' },
    address: { since: 3, before: '' },
    device: { since: 3, before: '' },
    isNew: { since: 3, before: false },
    scope: { since: 4, before: '' },
    breakGlass: { since: 5, before: undefined },
    urgentAlerts: { since: 6, before: undefined },
    reach: { since: 7, before: undefined },
    urgent: { since: 8, before: undefined },
    onCallToken: { since: 9, before: undefined },
  },
);

/** Each version also needs the optional fields of those before it. */
function encodeSession(record: SessionRecord): Uint8Array {
  if (record.onCallToken)
    return session.encode(
      { ...record, scope: '', breakGlass: false, urgentAlerts: false, reach: 'home', urgent: false },
      9,
    );
  if (record.urgent)
    return session.encode(
      { ...record, breakGlass: false, urgentAlerts: true, reach: record.reach ?? 'home' },
      8,
    );
  if (record.reach === 'all')
    return session.encode({ ...record, breakGlass: false, urgentAlerts: record.urgentAlerts ?? false }, 7);
  if (record.urgentAlerts) return session.encode({ ...record, breakGlass: false }, 6);
  if (record.breakGlass) return session.encode({ ...record, scope: '' }, 5);
  if (record.scope) return session.encode(record, 4);
  const isKnown = record.client !== '' || record.address !== '';
  return session.encode(record, isKnown ? 3 : record.silenced || record.guest ? 2 : 1);
}

export const sessionTables = {
  session: defineTable({
    key: keyIn.user<[sessionId: string]>('s'),
    record: { ...session, encode: encodeSession },
    backup: 'last',
    // Only the tokens of bots.
    export: 'custom',
    accountExport: {
      position: 10,
      lines: ({ record: { deviceName, client, browser, system, address, createTime, expireTime } }) => [
        {
          ...{ type: 'session', device_name: deviceName, client, browser, system, address },
          ...{ create_time: isoTime(createTime), expire_time: isoTime(expireTime) },
        },
      ],
    },
  }),
  devices: defineTable({
    key: keyIn.user('sd'),
    record: defineRecord<DevicesRecord>('devices', 1, {
      ...{ devices: listOf(text), times: listOf(number), programTime: number },
    }),
    changeEvent: 'devices',
    export: false,
  }),
  logins: defineTable({
    key: keyIn.user('l'),
    record: defineRecord<LoginsRecord>('logins', 1, {
      names: listOf(text),
      known: listOf(flag),
      failures: listOf(number),
      times: listOf(number),
      strangersDue: number,
    }),
    export: false,
  }),
};
