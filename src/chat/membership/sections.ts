import type { Conversation, Section, Time } from '../context/types.js';
import type { EntryRecord } from '../tables/tables.js';

/** The fields of an entry that say where the conversation is in its user's list. */
export type Sectioned = Pick<EntryRecord, 'section' | 'sectionTime'>;

export const neverMoved: Sectioned = { section: 'main', sectionTime: 0 };

/** The time increases with each change, whatever the clocks of the nodes say, so clients can tell the newer state. */
export function movedTo(section: Section, before: Sectioned, now: Time): Sectioned {
  const sectionTime = section === before.section ? before.sectionTime : Math.max(now, before.sectionTime + 1);
  return { section, sectionTime };
}

export function sectionOf({ section, sectionTime }: Sectioned): Pick<Conversation, keyof Sectioned> {
  return sectionTime > 0 ? { section, sectionTime } : {};
}
