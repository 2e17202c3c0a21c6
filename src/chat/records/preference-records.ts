import type { Layout, Preferences } from '../../model/layout.js';
import type { Entry } from '../../storage/kv/store.js';
import { defineRecord, kinds } from './record.js';

/** Partition user. The row stays when the choice is withdrawn, so that other devices learn of that. */
export type PreferencesRecord = {
  /** '': the service's default. */
  readonly layout: Layout | '';
};

export const preferenceRecords = {
  preferences: defineRecord<PreferencesRecord>('preferences', 1, {
    layout: kinds.oneOf('', 'bubbles', 'team'),
  }),
};

export function preferencesOf(entry: Pick<Entry, 'value'> | undefined): Preferences {
  const layout = entry && preferenceRecords.preferences.decode(entry.value).layout;
  return layout ? { layout } : {};
}
