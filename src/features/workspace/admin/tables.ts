import type { Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, optionalSince, since } from '../../../chat/tables/record.js';
import { isAdmission } from '../../../chat/tables/service-tables.js';
import type { Admission } from '../../../chat/tables/service-tables.js';
import { defineTable } from '../../../chat/tables/table.js';
import { layoutNames } from '../../../model/layout.js';
import type { Layout } from '../../../model/layout.js';
import { setupSteps } from '../../../model/service-setup.js';
import type { SetupStep } from '../../../model/service-setup.js';

const { text, number, flag, maybe, listOf, oneOf } = kinds;

export type SetupRecord = {
  /** '': none. */
  readonly name: string;
  readonly defaultLayout: Layout;
  readonly defaultGroups: readonly Admission[];
  /** The progress of the guided setup. Only a new workspace starts with it, and finishing removes it. */
  readonly completedSteps?: readonly SetupStep[] | undefined;
  /** People can set up encryption and create encrypted conversations. */
  readonly allowsEncryption?: true | undefined;
};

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
export type OrderRecord = {
  readonly kind: 'create' | 'change' | 'delete' | 'release';
  readonly accountId: string;
  readonly username: string;
  /** For a new account. */
  readonly createTime: Time;
  /** '': keeps the password; a new account gets none yet. */
  readonly passwordHash: string;
  readonly state: '' | 'active' | 'disabled';
  readonly role: '' | 'member' | 'guest';
  /** null: unchanged. */
  readonly silenced: boolean | null;
  readonly endSessions: boolean;
  /** For a deletion: reserves the username until an administrator releases it. */
  readonly keepName: boolean;
  /** For a deletion: also deletes the account's messages for everyone. */
  readonly erase: boolean;
  /** For a new account: id of the invitation. Its use is released if the username was taken. */
  readonly invitation: string;
  /** Removes the account's second factors. */
  readonly resetFactors: boolean;
  /** Groups that the account joins. */
  readonly groups?: readonly Admission[] | undefined;
  /** For a new account. Needs `groups`. */
  readonly displayName?: string | undefined;
};

/** The last known backup. */
export type BackupRecord = {
  /** The backup has the data as of this time. */
  readonly time: Time;
};

export const adminTables = {
  order: defineTable({
    key: keyIn.service<[folded: string]>('o'),
    record: defineRecord<OrderRecord>('order', {
      kind: oneOf('create', 'change', 'delete', 'release'),
      accountId: text,
      username: text,
      createTime: number,
      passwordHash: text,
      state: oneOf('', 'active', 'disabled'),
      role: oneOf('', 'member', 'guest'),
      silenced: maybe(flag),
      endSessions: flag,
      keepName: flag,
      erase: flag,
      invitation: text,
      resetFactors: since(2, flag, false),
      groups: optionalSince(3, listOf(isAdmission)),
      displayName: optionalSince(4, text),
    }),
  }),
  lastBackup: defineTable({
    key: keyIn.service('b'),
    record: defineRecord<BackupRecord>('last backup', { time: number }),
  }),
  setup: defineTable({
    key: keyIn.service('ps'),
    record: defineRecord<SetupRecord>('setup of the service', {
      name: text,
      defaultLayout: oneOf(...layoutNames),
      defaultGroups: listOf(isAdmission),
      completedSteps: optionalSince(
        2,
        (value): value is SetupStep[] | undefined =>
          value === undefined || listOf(oneOf(...setupSteps))(value),
      ),
      allowsEncryption: optionalSince(3, (value): value is true => value === true),
    }),
  }),
};
