import { create } from '@bufbuild/protobuf';
import { expect, it } from 'vitest';
import { PersonalChangedSchema } from '../../api/holdfast/v1/message_pb.js';
import { decodePersonalChange } from './decode-personal.js';

const typeOf = (flag: string) => decodePersonalChange(create(PersonalChangedSchema, { [flag]: true }))?.type;

it('keeps the released names of events', () => {
  const flags = ['drafts', 'saved', 'devices', 'security', 'scheduled', 'stickers', 'folders', 'keywords'];
  flags.push('preferences', 'emoji', 'reminders', 'drill', 'ephemeral', 'presses', 'notices');
  expect(flags.map(typeOf)).toEqual(flags.map((flag) => `${flag}Changed`));
  expect(typeOf('quietHours')).toBe('quietChanged');
});

it('has no event for a flag of a newer server', () => {
  expect(decodePersonalChange(create(PersonalChangedSchema))).toBeUndefined();
});
