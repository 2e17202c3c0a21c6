import { botReaches, botScopes } from '../../model/bots.js';
import { isoTime } from '../context/iso-time.js';
import { defineRecord, kinds, optionalSince, since, type RecordOf } from './record.js';
import { keyIn } from './partitions.js';
import { defineTable } from './table.js';

const { text, number, time, flag, listOf, oneOf } = kinds;

/** The key has the session id. */
export type SessionRecord = RecordOf<typeof session>;
const session = defineRecord('session', {
  deviceName: text,
  createTime: time,
  expireTime: time,
  /** Copied from the account, so that a call needs to read only its session. */
  silenced: since(2, flag, false),
  guest: since(2, flag, false),
  /** What uses the session; '': unknown. */
  client: since(3, oneOf('', 'browser', 'command-line', 'terminal', 'program'), ''),
  browser: since(3, text, ''),
  system: since(3, text, ''),
  /** IP address of the last use that was written. */
  address: since(3, text, ''),
  /** How `DevicesRecord` calls the device; '': unknown. */
  device: since(3, text, ''),
  /** The account was not used on this device before, and its owner has not confirmed it yet. */
  isNew: since(3, flag, false),
  /** The session is a bot's token, which permits this. '': it is a person's. */
  scope: since(4, oneOf('', ...botScopes), ''),
  /** Opened while the person's provider was down. Never renewed. */
  breakGlass: optionalSince(5, flag, false),
  /** See BotToken. */
  urgentAlerts: optionalSince(6, flag, false),
  reach: optionalSince(7, oneOf(...botReaches), 'home'),
  /** See BotToken. */
  urgent: optionalSince(8, flag, false),
  /** A person's token that can only manage the on-call setup. */
  onCallToken: optionalSince(9, flag, false),
});

/** The devices on which the account was used, as parallel lists (src/chat/auth/sessions/known-devices.ts). */
export type DevicesRecord = RecordOf<typeof devicesRecord>;
const devicesRecord = defineRecord('devices', {
  /** Hashes. */
  devices: listOf(text),
  /** Last logins. */
  times: listOf(time),
  /** When the account's devices were last told of a login by a program. */
  programTime: time,
});

/** The origins of recent login attempts, as parallel lists (src/chat/auth/passwords/login-delays.ts). */
export type LoginsRecord = RecordOf<typeof loginsRecord>;
const loginsRecord = defineRecord('logins', {
  names: listOf(text),
  known: listOf(flag),
  failures: listOf(number),
  times: listOf(time),
  strangersDue: time,
});

export const sessionTables = {
  session: defineTable({
    key: keyIn.user<[sessionId: string]>('s'),
    record: session,
    backup: 'last',
    // Only the tokens of bots.
    export: 'custom',
    accountExport: {
      position: 10,
      lines: ({ record: { deviceName, client, browser, system, address, createTime, expireTime } }) => [
        {
          type: 'session',
          device_name: deviceName,
          client,
          browser,
          system,
          address,
          create_time: isoTime(createTime),
          expire_time: isoTime(expireTime),
        },
      ],
    },
  }),
  devices: defineTable({
    key: keyIn.user('sd'),
    record: devicesRecord,
    changeEvent: 'devices',
    export: false,
  }),
  logins: defineTable({
    key: keyIn.user('l'),
    record: loginsRecord,
    export: false,
  }),
};
