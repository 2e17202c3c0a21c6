import { layoutNames, type Preferences } from '../../model/layout.js';
import type { Entry } from '../../storage/kv/store.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds } from './record.js';
import { defineTable } from './table.js';

/** Partition user. The row stays when the choice is withdrawn, so that other devices learn of that. */
const preferencesRecord = defineRecord('preferences', {
  /** '': the service's default. */
  layout: kinds.oneOf('', ...layoutNames),
});

export const preferenceTables = {
  preferences: defineTable({
    key: keyIn.user('pf'),
    record: preferencesRecord,
    changeEvent: 'preferences',
    accountExport: {
      position: 160,
      lines: ({ record: { layout } }) => (layout === '' ? [] : [{ type: 'preferences', layout }]),
    },
  }),
};

export function preferencesOf(entry: Pick<Entry, 'value'> | undefined): Preferences {
  const layout = entry && preferenceTables.preferences.decode(entry.value).layout;
  return layout ? { layout } : {};
}
