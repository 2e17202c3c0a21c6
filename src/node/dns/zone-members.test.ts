import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { ZoneMembers, type KnownMember, type ZoneMember } from './zone-members.js';

const member = (id: string, addresses: string[], isConfigured = false): KnownMember => ({
  id,
  votes: true,
  record: { zone: { addresses, isConfigured } },
});
const [a, b] = [member('a', ['203.0.113.1']), member('b', ['203.0.113.2'])];
const shown = (members: readonly ZoneMember[]) =>
  members.map(({ id, addresses }) => [id, ...addresses].join(' '));
const view = (own: KnownMember, ...others: KnownMember[]) => shown(new ZoneMembers('').update(own, others));

it('remembers the members over a restart, until the cluster lists others', async () => {
  const path = join(await temporaryFolder(), 'zone.json');
  await writeFile(path, '[{"damaged');
  const before = new ZoneMembers(path);
  await before.load();
  before.update(a, [a, b]);
  await before.save();
  const after = new ZoneMembers(path);
  await after.load();
  const both = ['a 203.0.113.1', 'b 203.0.113.2'];
  expect(shown(after.update(a, []))).toEqual(both);
  expect(shown(after.update(a, [a, { ...b, record: undefined }]))).toEqual(both);
  expect(shown(after.update(a, [a]))).toEqual(['a 203.0.113.1']);
});

it('leaves out a detected private address beside public ones', () => {
  expect(view(a, member('b', ['10.0.0.2', '2001:db8::2']), member('c', ['10.0.0.3'], true))).toEqual([
    'a 203.0.113.1',
    'b 2001:db8::2',
    'c 10.0.0.3',
  ]);
});

it('keeps private addresses on a private network', () => {
  expect(view(member('a', ['10.0.0.1', '2001:db8::1']), member('b', ['10.0.0.2']))).toEqual([
    'a 10.0.0.1 2001:db8::1',
    'b 10.0.0.2',
  ]);
});

it('has no address for a member that announces none', () => {
  expect(view(a, { ...b, record: {} })[1]).toBe('b');
});
