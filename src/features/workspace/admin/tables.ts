import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, optionalSince, since, type RecordOf } from '../../../chat/tables/record.js';
import { isAdmission } from '../../../chat/tables/service-tables.js';
import { defineTable } from '../../../chat/tables/table.js';
import { layoutNames } from '../../../model/layout.js';
import { setupSteps, type SetupStep } from '../../../model/service-setup.js';

const { text, time, flag, maybe, listOf, oneOf } = kinds;

export type SetupRecord = RecordOf<typeof setupRecord>;
const setupRecord = defineRecord('setup of the service', {
  /** '': none. */
  name: text,
  defaultLayout: oneOf(...layoutNames),
  defaultGroups: listOf(isAdmission),
  /** The progress of the guided setup. Only a new workspace starts with it, and finishing removes it. */
  completedSteps: optionalSince(
    2,
    (value): value is readonly SetupStep[] | undefined =>
      value === undefined || listOf(oneOf(...setupSteps))(value),
  ),
  /** People can set up encryption and create encrypted conversations. */
  allowsEncryption: optionalSince(3, (value): value is true => value === true),
});

/** What a server stores in a new workspace. An import or a restore removes it, so that older data keeps its layout. */
export const initialSetup: SetupRecord = {
  name: '',
  defaultLayout: 'standard',
  defaultGroups: [],
  completedSteps: [],
  allowsEncryption: true,
};

/**
 * A decision about an account that is being carried out. The key has the folded username. The commit that
 * makes the decision stores the order, and the node that completes it removes it.
 */
export type OrderRecord = RecordOf<typeof orderRecord>;
const orderRecord = defineRecord('order', {
  kind: oneOf('create', 'change', 'delete', 'release'),
  accountId: text,
  username: text,
  /** For a new account. */
  createTime: time,
  /** '': keeps the password; a new account gets none yet. */
  passwordHash: text,
  state: oneOf('', 'active', 'disabled'),
  role: oneOf('', 'member', 'guest'),
  /** null: unchanged. */
  silenced: maybe(flag),
  endSessions: flag,
  /** For a deletion: reserves the username until an administrator releases it. */
  keepName: flag,
  /** For a deletion: also deletes the account's messages for everyone. */
  erase: flag,
  /** For a new account: id of the invitation. Its use is released if the username was taken. */
  invitation: text,
  /** Removes the account's second factors. */
  resetFactors: since(2, flag, false),
  /** Groups that the account joins. */
  groups: optionalSince(3, listOf(isAdmission)),
  /** For a new account. Needs `groups`. */
  displayName: optionalSince(4, text),
});

/** The last known backup. */
const backupRecord = defineRecord('last backup', {
  /** The backup has the data as of this time. */
  time,
});

export const adminTables = {
  order: defineTable({ key: keyIn.service<[folded: string]>('o'), record: orderRecord }),
  lastBackup: defineTable({ key: keyIn.service('b'), record: backupRecord }),
  setup: defineTable({ key: keyIn.service('ps'), record: setupRecord }),
};
