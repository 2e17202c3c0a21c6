import { describe, expect, it } from 'vitest';
import { listText } from './list-text.js';
import { readPeopleTable } from './people-table.js';

function read(bytes: string | Buffer): readonly string[] {
  const text = listText(Buffer.from(bytes));
  const table = readPeopleTable(text, ({ known }) => known > 1);
  return (table?.people ?? []).map(({ address, displayName, standing, guest }) =>
    `${address}|${displayName}|${standing}${guest ? '|guest' : ''}`.toLowerCase(),
  );
}

/** Each has Zoë, who stays, and Max, who has left. The last row is a guest's if there is a third. */
const exportsOf: Readonly<Record<string, readonly string[]>> = {
  'Google Workspace': [
    'First Name [Required],Last Name [Required],Email Address [Required],Status [READ ONLY],Recovery Email,New Status [UPLOAD ONLY]',
    'Zoë,Roy,zoe@x.org,Active,z@y.org,',
    'Max,Orr,max@x.org,Suspended,,',
  ],
  Entra: [
    'userPrincipalName,displayName,mail,userType,accountEnabled,state',
    'zr@x.onmicrosoft.com,Zoë Roy,zoe@x.org,Member,True,Ohio',
    'max@x.org,Max Orr,,Member,False,',
    'jo_x.org#EXT#@x.onmicrosoft.com,Jo Poe,jo@x.org,Guest,True,',
  ],
  "Entra's template": [
    'version:v1.0',
    'Name [displayName] Required,User name [userPrincipalName] Required,Block sign in (Yes/No) [accountEnabled] Required',
    'Zoë Roy,zoe@x.org,No',
    'Max Orr,max@x.org,Yes',
  ],
  'Microsoft 365': [
    'Block credential,City,DirSyncEnabled,Display name,User principal name',
    'False,,,Zoë Roy,zoe@x.org',
    'True,,,Max Orr,max@x.org',
  ],
  Slack: [
    'username,email,status,billing-active,fullname,displayname',
    'zoe,zoe@x.org,Primary Owner,0,Zoë Roy,z',
    'max,max@x.org,Deactivated,0,Max Orr,',
    'jo,jo@x.org,Single-Channel Guest,0,Jo Poe,',
  ],
  Okta: [
    'User,Login,Status,Activation date,Last Login',
    'Zoë Roy,zoe@x.org,LOCKED_OUT,,',
    'Max Orr,max@x.org,DEPROVISIONED,,',
  ],
  "Okta's API": [
    'status,profile.firstName,profile.lastName,profile.email',
    'PASSWORD_EXPIRED,Zoë,Roy,zoe@x.org',
    'SUSPENDED,Max,Orr,max@x.org',
  ],
  JumpCloud: [
    'username,email,firstname,lastname,state,activated,account_locked',
    'zoe,zoe@x.org,Zoë,Roy,ACTIVATED,False,True',
    'max,max@x.org,Max,Orr,SUSPENDED,True,False',
  ],
  OneLogin: [
    'firstname,lastname,email,status,state',
    'Zoë,Roy,zoe@x.org,Awaiting password reset,Approved',
    'Max,Orr,max@x.org,Active,Rejected',
  ],
  PowerShell: [
    '#TYPE Selected.Microsoft.ActiveDirectory.Management.ADUser',
    '"Name","SamAccountName","EmailAddress","Enabled","State"',
    '"Zoë Roy","zoe","zoe@x.org","True","NY"',
    '"Max Orr","max","max@x.org","False",',
  ],
  'Active Directory': [
    'givenName,surname,mail,userAccountControl',
    'Zoë,Roy,zoe@x.org,66048',
    'Max,Orr,max@x.org,514',
  ],
  Mattermost: [
    'Id,Username,Email,Name,Roles,LastStatusAt,DaysActive,DeletedAt',
    'a,zoe,zoe@x.org,Zoë Roy,system_admin system_user,,3,',
    'b,max,max@x.org,Max Orr,system_user,,0,2026-03-01 10:00:00 +0000 UTC',
    'c,jo,jo@x.org,Jo Poe,system_guest,,1,',
  ],
};

const encodings: readonly ((text: string) => Buffer)[] = [
  (text) => Buffer.from(text),
  (text) => Buffer.from(`\ufeff${text}`),
  (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
];

describe.each(Object.entries(exportsOf))('the export of %s', (_, lines) => {
  const wanted = ['zoe@x.org|zoë roy|present', 'max@x.org|max orr|gone', 'jo@x.org|jo poe|present|guest'];
  const count = lines.filter((line) => line.includes('@')).length;

  it('is read alike with every separator, line ending, letter case and encoding', () => {
    const texts = [',', ';', '\t', '|']
      .flatMap((separator) => ['\n', '\r\n', '\r'].map((end) => lines.join(end).replaceAll(',', separator)))
      .flatMap((text) => [text, text.toUpperCase(), text.toLowerCase(), text.replaceAll(' ', '\u00a0')]);
    for (const text of texts)
      for (const encode of encodings) expect(read(encode(text)), text).toEqual(wanted.slice(0, count));
  });
});

it.each([
  ['Status', 'Active', 'Sabbatical', 'Status: Sabbatical'],
  ['Status [READ ONLY]', 'Active', '2', 'Status: 2'],
  ['Status', 'Guest', 'Deactivated guest', 'Status: Deactivated guest'],
  ['state', 'ACTIVATED', 'STAGED', 'state: STAGED'],
  ['Enabled', 'yes', '', 'Enabled: -'],
  ['Deactivated', '', '2024-03-01', 'Deactivated: 2024-03-01'],
])("doesn't guess whether somebody has left by %s: %s, %s", (title, known, unknown, status) => {
  const table = readPeopleTable(`email,${title}\na@x.org,${known}\nb@x.org,${unknown}`, () => true);
  expect(table?.people).toMatchObject([{ standing: 'present' }, { standing: 'unknown', status }]);
});

it("reads OneLogin's numeric state, but not a number in a postal address", () => {
  const statuses = (text: string) =>
    readPeopleTable(text, () => true)?.people.map(({ standing, status }) => `${standing} ${status}`);
  expect(statuses('user,status,state\na,1,1\nb,1,2\nc,1,3')).toEqual([
    'unknown status: 1',
    'gone state: 2',
    'unknown status: 1, state: 3',
  ]);
  expect(statuses('user,status,state\na,Active,2')).toEqual(['present ']);
});

it('gives an unknown status one spelling, and lets a clear column overrule it', () => {
  const text = 'user,Status,Enabled\na,Away,1\nb,AWAY,1\nc,Away,0';
  expect(readPeopleTable(text, () => true)?.people.map(({ status }) => status)).toEqual([
    'Status: Away',
    'Status: Away',
    'Enabled: 0',
  ]);
});

it('skips repeated titles, and allows spaces around quotes', () => {
  expect(read('name,email\n "Roy, Zoë" , zoe@x.org\nname,email')).toEqual(['zoe@x.org|roy, zoë|present']);
  expect(read('email,name\nzoe@x.org,\u00a0"Roy, Zoe\u0308"\u00a0')).toEqual(['zoe@x.org|roy, zoë|present']);
});
