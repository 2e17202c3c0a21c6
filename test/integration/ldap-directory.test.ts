import { createServer, type AddressInfo, type Socket } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { LdapDirectory } from '../../src/adapters/ldap/ldap-directory.js';
import type { LdapSettings } from '../../src/adapters/ldap/ldap-settings.js';
import { DirectoryError } from '../../src/features/identity/single-sign-on/identities/directory.js';
import { Slapd, base, locked } from '../testkit/external/slapd.js';

it('proves people by their passwords, with names and groups as real directories have them', async () => {
  const slapd = await Slapd.start();
  const jo = await slapd.person('jörg', {
    cn: ['Jörg Müller', 'Joe'],
    userPassword: ['geheim ü', 'old'],
  });
  await slapd.person('ann');
  const team = await slapd.group('Büro\\2C Süd', [jo]);
  await slapd.group('everybody', [team]);
  await slapd.group('others', [`uid=ann,ou=people,${base}`]);
  const rules = { 'büro, süd': {}, [`CN=everybody, ou=groups,${base}`]: {}, others: {} };
  const directory = new LdapDirectory(slapd.settings({ rules }));
  const found = await directory.prove('jörg', 'geheim ü');
  expect(found).toMatchObject({ name: 'jörg', groups: Object.keys(rules).slice(0, 2) });
  expect(['Jörg Müller', 'Joe']).toContain(found?.displayName);
  expect(await directory.prove('JÖRG', 'old')).toEqual(found);
  // Each further spelling would give somebody who guesses further attempts.
  for (const name of ['jörg  ', ' jörg', 'ｊörg']) expect(await directory.prove(name, 'old')).toBeUndefined();
  // Wrong ones, an empty one, which many directories accept, and texts that mean something in filters and names.
  for (const [name, password] of [
    ...[
      ['jörg', 'old '],
      ['jörg', ''],
      ['jörg', '\0'],
      ['', 'old'],
      ['nobody', 'old'],
    ],
    ...[
      ['*', 'old'],
      ['jörg)(uid=*', 'old'],
      ['j*rg', 'old'],
      ['jörg\0', 'old'],
      ['x'.repeat(5_000), 'old'],
    ],
  ] as const)
    expect(await directory.prove(name, password)).toBeUndefined();
  expect(await directory.prove('ann', "ann's secret")).toMatchObject({
    displayName: 'ann',
    groups: ['others'],
  });

  // Over ldaps, with groups that are searched.
  const url = `ldaps://localhost:${slapd.securePort}`;
  const attributes = { ...slapd.settings().attributes, groups: 'seeAlso' };
  const groupBase = `ou=groups,${base}`;
  const other = new LdapDirectory(slapd.settings({ url, rules, attributes, groupBase }));
  expect(await other.prove('jörg', 'old')).toEqual(found);

  // A group that another server has counts, although the groups above it are unknown.
  const branch = `ou=branch,${base}`;
  await slapd.add(branch, {
    objectClass: ['referral', 'extensibleObject'],
    ou: 'branch',
    ref: `ldap://branch.invalid/${branch}`,
  });
  await slapd.person('eva', { seeAlso: `cn=others,${branch}` });
  expect(await other.prove('eva', "eva's secret")).toMatchObject({ groups: ['others'] });
  const escaped = new LdapDirectory(
    slapd.settings({ filter: '( & (cn=*) (! cn=J\\c3\\b6rg M\\C3\\BCller) )' }),
  );
  expect(await escaped.prove('jörg', 'old')).toBeUndefined();
  expect(await escaped.prove('eva', "eva's secret")).toMatchObject({ name: 'eva' });

  // The id stays when the name changes.
  await slapd.rename(jo, 'uid=jm');
  expect(await directory.prove('jm', 'old')).toMatchObject({ subject: found?.subject, name: 'jm' });
  const ann = (await directory.prove('ann', "ann's secret"))?.subject ?? '';
  const people = [...Array.from({ length: 120 }, (_, i) => `00000000-0000-0000-0000-${i + 1e11}`), ann];
  expect(await directory.present([...people, found?.subject ?? ''])).toEqual(new Set([ann, found?.subject]));
  expect(await directory.hasPeople()).toBe(true);
  expect(await new LdapDirectory(slapd.settings({ filter: '(uid=none)' })).hasPeople()).toBe(false);
  const misspelt = new LdapDirectory(slapd.settings({ base: `ou=peple,${base}` }));
  await expect(misspelt.hasPeople()).rejects.toThrow('cannot find the entry given in base');
  // An unknown authority, and no encryption at all.
  const unsafe: Partial<LdapSettings>[] = [
    { ca: undefined },
    { tls: 'none' },
    { password: 'wrong' },
    { password: '' },
  ];
  for (const change of unsafe)
    await expect(new LdapDirectory(slapd.settings(change)).prove('jm', 'old')).rejects.toThrow(
      DirectoryError,
    );
});

/** A directory that answers everything with these bytes. */
async function strange(answer: (socket: Socket) => void): Promise<LdapDirectory> {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket.on('error', () => undefined));
    socket.on('data', () => answer(socket));
  }).listen(0, '127.0.0.1');
  await new Promise((resolve) => server.once('listening', resolve));
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  return new LdapDirectory({
    name: 'Strange',
    rules: {},
    newAccounts: true,
    mostLeavers: 20,
    patience: 300,
    url: `ldap://127.0.0.1:${(server.address() as AddressInfo).port}`,
    tls: 'none',
    ca: undefined,
    bindDn: 'cn=a',
    password: 'b',
    base: '',
    filter: '(a=*)',
    attributes: { username: 'a', displayName: 'b', id: 'c', groups: 'd' },
    groupBase: undefined,
  });
}

it('a directory that is silent, goes, or answers nonsense is an error, never an answer', async () => {
  const unasked = Buffer.from('300c02010161070a010004000400', 'hex');
  const answers: ((socket: Socket) => void)[] = [
    () => undefined,
    (socket) => socket.destroy(),
    (socket) => socket.write('HTTP/1.1 400 Bad Request\r\n\r\n'),
    (socket) => socket.write(Buffer.alloc(100_000, 0x30)),
    // More small messages than a recursive reader has room for.
    (socket) => socket.write(Buffer.concat(Array.from({ length: 100_000 }, () => unasked))),
    // Success, but then no search.
    (socket) => socket.write(Buffer.from('300c02010261070a010004000400', 'hex')),
  ];
  for (const answer of answers) {
    const directory = await strange(answer);
    await expect(directory.prove('ann', 'b')).rejects.toThrow(DirectoryError);
    await expect(directory.present(['a'])).rejects.toThrow(DirectoryError);
  }
});

it('tells people apart whose ids are bytes, and finds POSIX groups of those who log in by mail', async () => {
  const slapd = await Slapd.start();
  // As text, the first two differ in bytes that are no UTF-8, the others in their case.
  const ids = { ann: '01050080', ben: '01050081', cat: '01050041', dan: '01050061' };
  for (const [uid, id] of Object.entries(ids)) {
    const objectClass = ['inetOrgPerson', 'extensibleObject'];
    await slapd.person(uid, { objectClass, mail: `${uid}@example.org`, objectSid: [Buffer.from(id, 'hex')] });
  }
  const groupBase = `ou=groups,${base}`;
  const group = { objectClass: 'posixGroup', cn: 'ops', gidNumber: '7', memberUid: 'ann' };
  await slapd.add(`cn=ops,${groupBase}`, group);
  const attributes = { ...slapd.settings().attributes, username: 'mail', id: 'objectsid' };
  const directory = new LdapDirectory(slapd.settings({ attributes, groupBase, rules: { ops: {} } }));
  const people = await Promise.all(
    Object.keys(ids).map(async (uid) => directory.prove(`${uid}@example.org`, `${uid}'s secret`)),
  );
  const subjects = people.map((person) => person?.subject ?? '');
  expect(new Set(subjects).size).toBe(4);
  expect(await directory.present(subjects)).toEqual(new Set(subjects));
  expect(people.map((person) => person?.groups)).toEqual([['ops'], [], [], []]);

  // A namesake elsewhere in the directory is not the member.
  await slapd.add(`cn=Vendor,ou=people,${base}`, {
    objectClass: ['inetOrgPerson', 'extensibleObject'],
    cn: 'Vendor',
    sn: 'Vendor',
    uid: 'ann',
    mail: 'ann@vendor.example ',
    userPassword: 'hers',
    objectSid: [Buffer.from('0106', 'hex')],
  });
  expect(await directory.prove('ann@vendor.example', 'hers')).toMatchObject({ groups: [] });
  await slapd.add(`cn=ann2,ou=people,${base}`, {
    objectClass: 'inetOrgPerson',
    cn: 'ann2',
    sn: 'x',
    title: 'ann',
    userPassword: 'his',
  });
  const byTitle = { ...slapd.settings().attributes, username: 'title' };
  const titled = new LdapDirectory(slapd.settings({ attributes: byTitle, groupBase, rules: { ops: {} } }));
  expect(await titled.prove('ann', 'his')).toMatchObject({ groups: [] });
  const vendors = slapd.settings({ filter: '(cn=Vendor)', groupBase, rules: { ops: {} } });
  expect(await new LdapDirectory(vendors).prove('ann', 'hers')).toMatchObject({ groups: [] });
});

it('takes a locked account for a refusal, not for a directory that is broken', async () => {
  const slapd = await Slapd.start();
  await slapd.add(locked, { objectClass: 'organizationalUnit', ou: 'locked' });
  const names = { uid: 'ann', cn: 'ann', sn: 'ann' };
  await slapd.add(`uid=ann,${locked}`, { objectClass: 'inetOrgPerson', ...names, userPassword: 'hers' });
  const directory = new LdapDirectory(slapd.settings());
  expect(await directory.hasPeople()).toBe(true);
  expect(await directory.prove('ann', 'hers')).toBeUndefined();
});

it('leaves out disabled and expired accounts whatever the filter is, but not a lockout', async () => {
  const slapd = await Slapd.start();
  const directory = new LdapDirectory(slapd.settings(), () => Date.parse('2030-01-01T00:00:00Z'));
  const cases = [
    ['userAccountControl', '514', false],
    ['userAccountControl', '66050', false],
    // A computer, a normal account, and one that is locked out with an expired password.
    ['userAccountControl', '4096', false],
    ['userAccountControl', '512', true],
    ['userAccountControl', String(0x200 | 0x10 | 0x80_0000), true],
    // One second before and after the directory's time, and both ways to say "never".
    ['accountExpires', '135379295990000000', false],
    ['accountExpires', '135379296010000000', true],
    ['accountExpires', '0', true],
    ['accountExpires', '9223372036854775807', true],
    ['nsAccountLock', 'true', false],
    ['nsAccountLock', 'FALSE', true],
    ['krbPrincipalExpiration', '20291231235959Z', false],
    ['krbPrincipalExpiration', '20300101000001Z', true],
    ['pwdAccountLockedTime', '000001010000Z', false],
    ['pwdAccountLockedTime', '20291231235959Z', true],
  ] as const;
  for (const [i, [attribute, value, isOpen]] of cases.entries()) {
    const dn = await slapd.person(`p${i}`, { objectClass: ['inetOrgPerson', 'extensibleObject'] });
    const prove = async () => directory.prove(`p${i}`, `p${i}'s secret`);
    const subject = (await prove())?.subject ?? '';
    await slapd.set(dn, attribute, value);
    const found = [(await prove()) !== undefined, (await directory.present([subject])).has(subject)];
    expect(found, `${attribute}: ${value}`).toEqual([isOpen, isOpen]);
  }
  // A successor with a disabled account's name.
  await slapd.add(`cn=new,ou=people,${base}`, {
    objectClass: 'inetOrgPerson',
    cn: 'new',
    sn: 'new',
    uid: 'p0',
    userPassword: 'hers',
  });
  expect(await directory.prove('p0', 'hers')).toMatchObject({ displayName: 'new' });
});

it('takes a directory that hangs or has gone for an outage, but no mistake in the settings', async () => {
  const slapd = await Slapd.start();
  const isDown = async (change: Partial<LdapSettings>) =>
    new LdapDirectory(slapd.settings(change)).probeOutage();
  const secure = { url: `ldaps://localhost:${slapd.securePort}` };
  const mistakes = [
    { password: 'wrong' },
    { password: '' },
    { base: 'dc=other' },
    { ca: `${slapd.ca}.gone` },
    { tls: 'none' },
  ] as const;
  for (const change of [{}, secure, ...mistakes])
    expect(await isDown(change), JSON.stringify(change)).toBe(false);
  slapd.signal('SIGSTOP');
  for (const change of [{}, secure])
    await expect.poll(async () => isDown({ ...change, patience: 200 })).toBe(true);
  slapd.signal('SIGCONT');
  expect(await isDown({})).toBe(false);
  slapd.signal('SIGKILL');
  for (const change of [{}, secure]) await expect.poll(async () => isDown(change)).toBe(true);
});
