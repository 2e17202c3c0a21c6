// The request sequences that Okta and Microsoft Entra document, with their quirks.
import { expect, it } from 'vitest';
import { newAccountId } from '../../src/chat/context/ids.js';
import { transact } from '../../src/chat/store-access/transaction.js';
import { insertAccount } from '../../src/features/workspace/admin/insert-account.js';
import { readAccount } from '../../src/features/workspace/admin/managed-accounts.js';
import { writeUser } from '../../src/features/identity/scim/user-rows.js';
import { operator, reasonOf, startService } from '../testkit/domain/admin.js';
import { enterprise, scimProvider, userSchema } from '../testkit/domain/scim-provider.js';

async function start() {
  const { first, store } = await startService();
  const { chat } = first;
  const team = async (name: string) =>
    (await chat.teams.get('operator', name)).members.map((one) => one.username);
  return { ...scimProvider(chat), chat, store, team };
}

it('describes itself, without a password or roles', async () => {
  const { send } = await start();
  expect((await send('GET', '/ServiceProviderConfig')).body).toMatchObject({
    patch: { supported: true },
    bulk: { supported: false },
  });
  expect((await send('GET', '/ResourceTypes')).body.Resources).toMatchObject([
    { endpoint: '/Users' },
    { endpoint: '/Groups' },
  ]);
  expect((await send('GET', '/Schemas')).body.totalResults).toBe(3);
  const names = ((await send('GET', `/Schemas/${userSchema}`)).body.attributes as { name: string }[]).map(
    ({ name }) => name,
  );
  expect(names).toContain('userName');
  expect(names.filter((name) => ['password', 'roles'].includes(name))).toEqual([]);
  const refused = [
    await send('POST', '/Schemas', {}),
    await send('POST', '/Bulk', {}),
    await send('GET', '/Pets'),
  ];
  expect(refused.map(({ status }) => status)).toEqual([405, 501, 404]);
});

it("follows Okta through a person's life", async () => {
  const { send, find, patch, chat, store } = await start();
  expect((await send('GET', '/Users?startIndex=1&count=2')).body).toMatchObject({
    totalResults: 0,
    startIndex: 1,
    itemsPerPage: 0,
    Resources: [],
  });
  expect(await find('/Users', 'userName eq "Ines.Roth@example.org"')).toEqual([]);
  const ines = {
    schemas: [userSchema],
    userName: 'Ines.Roth@example.org',
    externalId: '00u7aaaabbbbccccdddd',
    name: { givenName: 'Ines', familyName: 'Roth' },
    locale: 'de-DE',
    active: true,
    emails: [{ primary: true, value: 'ines.roth@example.org', type: 'work' }],
  };
  const created = await send('POST', '/Users', { ...ines, groups: [], password: 'a placeholder' });
  const { id } = created.body;
  expect(created).toMatchObject({ status: 201, body: { ...ines, meta: { resourceType: 'User' } } });
  expect(JSON.stringify(created)).not.toContain('placeholder');
  expect(await readAccount(store, 'ines.roth')).toMatchObject({
    id,
    displayName: 'Ines Roth',
    passwordHash: '',
  });
  expect(
    await reasonOf(chat.sessions.login({ username: 'ines.roth', password: 'a placeholder', deviceName: '' })),
  ).toBe('CREDENTIALS_WRONG');
  expect(await find('/Users', 'userName eq "INES.ROTH@EXAMPLE.ORG"')).toEqual([id]);
  expect(await send('POST', '/Users', { ...ines, userName: 'ines.roth@example.org' })).toMatchObject({
    status: 409,
    body: { scimType: 'uniqueness' },
  });

  // It reads the user, and sends all of it back.
  const read = (await send('GET', `/Users/${id}`)).body;
  const name = { givenName: 'Ines', middleName: '', familyName: 'Berg' };
  expect(
    (await send('PUT', `/Users/${id}`, { ...read, name, userName: 'ines.berg@example.org' })).status,
  ).toBe(200);
  expect(await readAccount(store, 'ines.roth')).toMatchObject({ displayName: 'Ines Berg' });
  expect([
    await find('/Users', 'userName eq "ines.roth@example.org"'),
    await find('/Users', 'userName eq "ines.berg@example.org"'),
  ]).toEqual([[], [id]]);

  expect((await patch(`/Users/${id}`, { op: 'replace', value: { active: false } })).body.active).toBe(false);
  expect(await find('/Users', 'userName eq "ines.berg@example.org"')).toEqual([id]);
  expect((await send('PUT', `/Users/${id}`, ines)).body.active).toBe(true);
  expect((await send('PUT', `/Users/${id}`, { ...ines, active: false })).body.active).toBe(false);
  expect((await send('GET', '/Users/010101001010101011001010101011')).status).toBe(404);
});

it("follows Okta through a group's life", async () => {
  const { send, addUser, addGroup, patch, team, chat } = await start();
  const [ann, ben, cat] = [
    await addUser('ann@example.org'),
    await addUser('ben@example.org'),
    await addUser('cat@example.org'),
  ];
  const id = await addGroup('Site Reliability');
  const group = `/Groups/${id}`;
  await patch(group, {
    op: 'add',
    path: 'members',
    value: [{ value: ann, display: 'ann@example.org' }, { value: ben }],
  });
  await patch(
    group,
    { op: 'remove', path: `members[value eq "${ann}"]` },
    { op: 'add', path: 'members', value: [{ value: cat }] },
  );
  expect(await team('site-reliability')).toEqual(['ben', 'cat']);
  expect((await patch(group, { op: 'replace', value: { id, displayName: 'SRE' } })).body).toMatchObject({
    id,
    displayName: 'SRE',
    members: [{ value: ben }, { value: cat }],
  });
  await patch(group, { op: 'replace', path: 'members', value: [{ value: ann }] });
  expect(await team('site-reliability')).toEqual(['ann']);
  await send('PUT', group, { displayName: 'SRE', members: [{ value: ben }] });
  expect(await team('site-reliability')).toEqual(['ben']);
  expect((await send('GET', '/Groups?startIndex=1&count=100')).body.totalResults).toBe(1);
  expect([(await send('DELETE', group)).status, (await send('GET', group)).status]).toEqual([204, 404]);
  expect(await chat.teams.list('operator')).toEqual([]);
});

it("follows Entra through a person's life", async () => {
  const { send, addUser, find, patch, store } = await start();
  const boss = await addUser('boss@example.org');
  const id = await addUser('omar@example.org', {
    externalId: 'Omar-1',
    active: 'True',
    roles: [{ value: 'owner' }],
    meta: { resourceType: 'User' },
    title: null,
    [enterprise]: { department: 'Ops' },
    'urn:example:custom:2.0:User': { badge: 7 },
    shoeSize: 44,
  });
  const user = `/Users/${id}`;
  const changed = await patch(
    user,
    { op: 'Replace', path: 'emails[type eq "work"].value', value: 'o.said@example.org' },
    { op: 'Add', path: 'phoneNumbers[type eq "mobile"].value', value: '55555555' },
    { op: 'Add', path: 'addresses[type eq "work"].locality', value: 'Graz' },
    { op: 'Add', path: 'addresses[type eq "work"].country', value: 'AT' },
    { op: 'Replace', path: 'Name.FamilyName', value: 'Said' },
    { op: 'Add', path: 'manager', value: [{ $ref: null, value: 'nobody' }] },
    { op: 'Add', path: `${enterprise}:manager`, value: boss },
    { op: 'Add', path: 'roles[primary eq "True"].value', value: 'owner' },
    { op: 'Add', path: 'urn:example:custom:2.0:User:badge', value: '8' },
    {
      op: 'replace',
      value: { 'name.givenName': 'Omar', title: 'SRE', [`${enterprise}:employeeNumber`]: '42' },
    },
  );
  expect(changed.body).toEqual({
    schemas: [userSchema, enterprise],
    id,
    userName: 'omar@example.org',
    externalId: 'Omar-1',
    active: true,
    name: { givenName: 'Omar', familyName: 'Said' },
    title: 'SRE',
    meta: expect.anything() as unknown,
    emails: [{ type: 'work', value: 'o.said@example.org' }],
    phoneNumbers: [{ type: 'mobile', value: '55555555' }],
    addresses: [{ type: 'work', locality: 'Graz', country: 'AT' }],
    [enterprise]: { department: 'Ops', employeeNumber: '42', manager: { value: boss } },
  });
  expect(await readAccount(store, 'omar')).toMatchObject({
    displayName: 'Omar Said',
    title: 'SRE',
    role: 'member',
  });
  for (const filter of [
    'externalId eq "Omar-1"',
    'emails[type eq "work"].value eq "O.Said@example.org"',
    'emails[type eq "work" and value eq "o.said@example.org"]',
    `id eq "${id}" and manager eq "${boss}"`,
    `${userSchema}:USERNAME Eq "omar@example.org" or userName eq "nobody"`,
    'name.familyName sw "sa" and not (active eq false)',
  ])
    expect(await find('/Users', filter), filter).toEqual([id]);
  for (const filter of ['externalId eq "omar-1"', 'emails[type eq "home"].value eq "o.said@example.org"'])
    expect(await find('/Users', filter), filter).toEqual([]);

  const removed = await patch(
    user,
    { op: 'Remove', path: 'manager' },
    { op: 'Remove', path: 'phoneNumbers[type eq "mobile"]' },
  );
  expect([removed.body[enterprise], removed.body.phoneNumbers]).toEqual([
    { department: 'Ops', employeeNumber: '42' },
    undefined,
  ]);
  expect((await patch(user, { op: 'Replace', path: 'userName', value: 'BOSS@example.org' })).status).toBe(
    409,
  );
  expect((await patch(user, { op: 'Replace', path: 'active', value: 'False' })).body.active).toBe(false);
  expect((await patch(user, { op: 'Replace', path: 'displayName', value: 'Omar S.' })).body.active).toBe(
    false,
  );
  expect((await patch(user, { op: 'Replace', path: 'active', value: 'True' })).body.active).toBe(true);
  expect(await find('/Users', 'displayName eq "omar s."')).toEqual([id]);
  expect(await readAccount(store, 'omar')).toMatchObject({ displayName: 'Omar S.' });
  expect([(await send('DELETE', user)).status, (await send('GET', user)).status]).toEqual([204, 404]);
  expect(await find('/Users', 'externalId eq "Omar-1"')).toEqual([]);
  expect(await readAccount(store, 'omar')).toMatchObject({ state: 'disabled' });
});

it("follows Entra through a group's life", async () => {
  const { send, addUser, addGroup, find, patch, team } = await start();
  const [ann, ben] = [await addUser('ann@example.org'), await addUser('ben@example.org')];
  const id = await addGroup('Ops');
  const group = `/Groups/${id}`;
  expect((await send('POST', '/Groups', { displayName: 'OPS' })).status).toBe(409);
  for (const value of [ann, ben, ann, 'a nested group'])
    await patch(group, { op: 'Add', path: 'members', value: [{ $ref: null, value }] });
  const listed = await send(
    'GET',
    `/Groups?aadOptscim062020&excludedAttributes=members&filter=displayName+eq+%22ops%22`,
  );
  expect(Object.keys(listed.body.Resources[0] ?? {})).toEqual(['schemas', 'id', 'displayName', 'meta']);
  expect(Object.keys((await send('GET', `${group}?attributes=members.value`)).body)).toEqual([
    'schemas',
    'id',
    'members',
  ]);
  await patch(
    group,
    { op: 'Remove', path: 'members', value: [{ $ref: null, value: ann }] },
    { op: 'Remove', path: 'members', value: [] },
  );
  expect(await team('ops')).toEqual(['ben']);
  expect(await find('/Groups', `id eq "${id}" and members eq "${ben}"`)).toEqual([id]);
  expect(await find('/Groups', `id eq "${id}" and members[value eq "${ann}"]`)).toEqual([]);
  await send('DELETE', `/Users/${ben}`);
  expect([await team('ops'), (await send('GET', group)).body.members]).toEqual([[], []]);
});

it("leaves a team's other members alone, and finds a name for every group", async () => {
  const { send, addUser, addGroup, patch, team, chat } = await start();
  const [ann, ben] = [await addUser('ann@example.org'), await addUser('ben@example.org')];
  await chat.teams.create(operator, { name: 'oncall', usernames: ['ann'] });
  const group = `/Groups/${await addGroup('OnCall', ann, ben)}`;
  expect(await team('oncall')).toEqual(['ann', 'ben']);
  await patch(group, { op: 'remove', path: 'members' });
  await send('DELETE', group);
  expect(await team('oncall')).toEqual(['ann']);
  for (const name of ['Ann', 'Everyone', '運用', 'R&D / Köln', 'RD Koln']) await addGroup(name);
  expect((await chat.teams.list('operator')).map(({ name }) => name)).toEqual([
    'ann-2',
    'everyone-2',
    'oncall',
    'rd-koln',
    'rd-koln-2',
    'team',
  ]);
});

it('refuses bad input, and then changes nothing', async () => {
  const { send, addUser, addGroup, find, patch } = await start();
  const id = await addUser('EXAMPLE\\ann "a"');
  const user = `/Users/${id}`;
  const before = await send('GET', user);
  expect(await find('/Users', `userName eq ${JSON.stringify('example\\ann "A"')}`)).toEqual([id]);
  for (const filter of [
    'userName',
    'userName eq "a',
    'id pr not title pr',
    `userName eq "${'\n'.repeat(200)}`,
    `${'('.repeat(11)}id pr${')'.repeat(11)}`,
    `id eq "${'a'.repeat(2_000)}"`,
  ])
    expect(await find('/Users', filter)).toBe('invalidFilter');
  const refusals = {
    invalidSyntax: { op: 'move', path: 'title', value: 'x' },
    invalidValue: { op: 'replace', path: 'active', value: 'perhaps' },
    invalidPath: { op: 'add', path: 'title[', value: 'x' },
    noTarget: { op: 'remove' },
  };
  for (const [scimType, operation] of Object.entries(refusals))
    expect(await patch(user, { op: 'add', path: 'title', value: 'CEO' }, operation)).toMatchObject({
      status: 400,
      body: { scimType },
    });
  expect((await patch(user, { op: 'remove', path: 'userName' })).status).toBe(400);
  await patch(
    user,
    { op: 'add', path: '__proto__.polluted', value: 'x' },
    { op: 'add', value: { 'constructor.prototype.polluted': 'x' } },
  );
  expect({}).not.toHaveProperty('polluted');
  expect(await send('GET', user)).toEqual(before);
  for (const body of [[], {}, { userName: {} }, { userName: 'a'.repeat(1_025) }])
    expect((await send('POST', '/Users', body)).status).toBe(400);
  const crowd = Array.from({ length: 501 }, (_, i) => String(i).padStart(22, 'a'));
  await expect(addGroup('All staff', ...crowd)).rejects.toThrow('up to 500 members');
});

it('refuses requests whose work would block the node', async () => {
  const { send, patch, addGroup } = await start();
  const group = `/Groups/${await addGroup('Ops')}`;
  const removals = (count: number, conditions: number) =>
    Array.from({ length: count }, () => ({
      op: 'remove',
      path: `members[${Array<string>(conditions).fill('value eq "a"').join(' or ')}]`,
    }));
  expect((await patch(group, ...removals(1_000, 1))).status).toBe(200);
  expect((await patch(group, ...removals(11, 100))).status).toBe(400);
  expect((await send('POST', '/Users/.search', { more: Array(20_000).fill(0) })).status).toBe(413);
  expect((await send('GET', `${group}?attributes=${'a,'.repeat(101)}`)).status).toBe(400);
});

it('pages through many people in a stable order, and looks them up without a scan', async () => {
  const { send, find, store } = await start();
  const ids: string[] = [];
  for (let i = 0; i < 1_100; i += 1) {
    const [id, username] = [newAccountId((count) => crypto.getRandomValues(new Uint8Array(count))), `p${i}`];
    await insertAccount(store, { id, username, createTime: 0, passwordHash: '' });
    const attributes = JSON.stringify({
      userName: username,
      externalId: `e${i}`,
      emails: [{ type: 'work', value: `${i}@example.org` }],
    });
    await transact(store, (tx) =>
      writeUser(tx, id, undefined, { username, attributes, createTime: 0, updateTime: 0 }),
    );
    ids.push(id);
  }
  const seen: string[] = [];
  for (let at = 1; at < 1_300; at += 97)
    seen.push(...(await send('GET', `/Users?startIndex=${at}&count=97`)).body.Resources.map(({ id }) => id));
  expect(seen).toEqual(ids.toSorted());
  expect((await send('GET', '/Users?count=0&startIndex=-4')).body).toMatchObject({
    totalResults: 1_100,
    startIndex: 1,
    Resources: [],
  });
  // A scan is refused at this size.
  expect(await find('/Users', 'userName sw "p"')).toBe('tooMany');
  for (const filter of [
    'userName eq "P7"',
    'externalId eq "e7"',
    'emails[type eq "work"].value eq "7@example.org"',
  ])
    expect(await find('/Users', filter)).toEqual([ids[7]]);
});
