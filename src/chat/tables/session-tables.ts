import { botReaches, botScopes } from '../../model/bots.js';
import type { BotReach, BotScope } from '../../model/bots.js';
import { isoTime } from '../context/iso-time.js';
import type { ClientKind, Time } from '../context/types.js';
import { defineRecord, kinds, optionalSince, since } from './record.js';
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
  /** Opened while the person's provider was down. Never renewed. */
  readonly breakGlass?: boolean | undefined;
  /** See BotToken. */
  readonly urgentAlerts?: boolean | undefined;
  /** See BotToken. */
  readonly urgent?: boolean | undefined;
  /** A person's token that can only manage the on-call setup. */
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

const session = defineRecord<SessionRecord>('session', {
  deviceName: text,
  createTime: number,
  expireTime: number,
  silenced: since(2, flag, false),
  guest: since(2, flag, false),
  client: since(3, oneOf('', 'browser', 'command-line', 'terminal', 'program'), ''),
  browser: since(3, text, ''),
  system: since(3, text, ''),
  address: since(3, text, ''),
  device: since(3, text, ''),
  isNew: since(3, flag, false),
  scope: since(4, oneOf('', ...botScopes), ''),
  breakGlass: optionalSince(5, flag, false),
  urgentAlerts: optionalSince(6, flag, false),
  reach: optionalSince(7, oneOf(...botReaches), 'home'),
  urgent: optionalSince(8, flag, false),
  onCallToken: optionalSince(9, flag, false),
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
          ...{ type: 'session', device_name: deviceName, client, browser, system, address },
          ...{ create_time: isoTime(createTime), expire_time: isoTime(expireTime) },
        },
      ],
    },
  }),
  devices: defineTable({
    key: keyIn.user('sd'),
    record: defineRecord<DevicesRecord>('devices', {
      ...{ devices: listOf(text), times: listOf(number), programTime: number },
    }),
    changeEvent: 'devices',
    export: false,
  }),
  logins: defineTable({
    key: keyIn.user('l'),
    record: defineRecord<LoginsRecord>('logins', {
      names: listOf(text),
      known: listOf(flag),
      failures: listOf(number),
      times: listOf(number),
      strangersDue: number,
    }),
    export: false,
  }),
};
