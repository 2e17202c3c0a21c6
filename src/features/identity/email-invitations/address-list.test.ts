import { describe, expect, it } from 'vitest';
import { readAddressList } from './address-list.js';

/** Each person as `address|name|username`, and then each skipped entry. */
function read(content: string | Buffer): string[] {
  const { people, skipped } = readAddressList(Buffer.from(content));
  return [
    ...people.map(({ address, name, username }) => `${address}|${name}|${username}`.replace(/\|+$/, '')),
    ...skipped.map(({ line, reason }) => `${line} ${reason}`),
  ];
}

describe('pasted text', () => {
  it.each([
    ['a@x.org, b@x.org;c@x.org\r\nd@x.org e@x.org', ['a@x.org', 'b@x.org', 'c@x.org', 'd@x.org', 'e@x.org']],
    ['Ann <a@x.org>, "Doe, Jo" <b@x.org>', ['a@x.org|Ann', 'b@x.org|Doe, Jo']],
    ['Lee, Ann <a@x.org>; Doe, Jo <b@x.org>', ['a@x.org|Ann Lee', 'b@x.org|Jo Doe']],
    ['Eve\u00a0Lee,\u00a0Zoe\u0308\u00a0Ray\u00a0<z@x.org>', ['z@x.org|Zoë Ray', '1 noAddress']],
    ['Eve Lee,\u00a0z@x.org', ['z@x.org', '1 noAddress']],
    ['"b@x.org" <a@x.org>\n<mailto:c@x.org>.\n- o\'neil@x.org', ['a@x.org', 'c@x.org', "o'neil@x.org"]],
    ['Ann\tLee\ta@x.org\nb@x.org,Jo Doe', ['a@x.org|Ann Lee', 'b@x.org|Jo Doe']],
    ['\u200ba@bücher.example\u200e', ['a@xn--bcher-kva.example']],
    [
      'ann\nben@x\njo doe@x.org\na@@x.org',
      ['1 noAddress', '2 invalidAddress', '3 invalidAddress', '4 invalidAddress'],
    ],
    ['a@x.org, ben.x.org', ['a@x.org', '1 noAddress']],
    ['a@x.org, ben, c@x.org', ['a@x.org', 'c@x.org', '1 noAddress']],
    ['Eve Lee; Fay Ray <f@x.org>; Gus <g@x.org>', ['f@x.org|Fay Ray', 'g@x.org|Gus', '1 noAddress']],
    ['Eve Lee, Fay Ray <f@x.org>', ['f@x.org|Fay Ray', '1 noAddress']],
    ['Eve; Fay <f@x.org>', ['f@x.org|Fay', '1 noAddress']],
    ['Lee, Eve; Ray, Fay Ann <f@x.org>', ['f@x.org|Fay Ann Ray', '1 noAddress']],
    ['Eve Lee; fay@x.org', ['fay@x.org', '1 noAddress']],
    ['Fay Ray, fay@x.org', ['fay@x.org|Fay Ray']],
    ['van der Berg, Jo <b@x.org>', ['b@x.org|Jo van der Berg']],
    ['Ann Lee, a@x.org\nJo Doe, b@x.org', ['a@x.org|Ann Lee', 'b@x.org|Jo Doe']],
    ['', []],
  ])('%j', (text, expected) => expect(read(text)).toEqual(expected));
});

describe('a table', () => {
  const table = 'Name;E-Mail-Adresse\r\nJürgen Groß;j@x.org\r\n;\r\n';
  it.each([
    ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${table}`)],
    ['UTF-16', Buffer.from(`\ufeff${table.replaceAll(';', '\t')}`, 'utf16le')],
    ['rows above the titles', Buffer.from(`sep=;\nStaff 2026\n\n${table}`)],
  ])('in %s', (_, bytes) => expect(read(bytes)).toEqual(['j@x.org|Jürgen Groß']));

  it.each(['latin1', 'utf16le'] as const)('is refused in %s, which the file does not declare', (encoding) => {
    expect(() => read(Buffer.from(table, encoding))).toThrow(
      expect.objectContaining({ reason: 'ADDRESS_LIST_UNREADABLE' }),
    );
  });

  it("reads Slack's member list, and skips those who have left", () => {
    const rows = [
      'username,email,status,billing-active,has-2fa,userid,fullname,displayname',
      'ann,a@x.org,Admin,1,0,U1,"Lee, Ann",annie',
      'old,o@x.org,Deactivated,0,0,U2,Old,',
      'ben,,Member,1,0,U3,Ben,',
      'cy,cy(at)x.org,Member,1,0,U4,Cy,',
    ];
    expect(read(rows.join('\n'))).toEqual([
      'a@x.org|Lee, Ann|ann',
      '3 inactive',
      '4 noAddress',
      '5 invalidAddress',
    ]);
  });

  it.each([
    'First Name,Last Name,E-mail 1 - Label,E-mail 1 - Value\nAnn,Lee,* Work,a@x.org ::: b@x.org',
    'Manager Email,First Name [Required],Last Name [Required],Email Address [Required]\nm@x.org,Ann,Lee,a@x.org',
    '"First Name","Last Name","E-mail Display Name","E-mail Address"\n"Ann","Lee","A (b@x.org)","a@x.org"',
    'Display name,User principal name\nAnn Lee,a@x.org',
  ])('finds the columns of %j', (text) => expect(read(text)).toEqual(['a@x.org|Ann Lee']));

  it('says why people are skipped, marks guests, and offers the people with an unknown status', () => {
    const rows = ['Name,Contact,Status', 'Jo,j@x.org,Guest', 'Max,m@x.org,Suspended', 'Sam,s@x.org,Staged'];
    const person = { address: 's@x.org', name: 'Sam', username: '' };
    expect(readAddressList(Buffer.from(rows.join('\n')))).toEqual({
      people: [{ address: 'j@x.org', name: 'Jo', username: '', guest: true }],
      skipped: [
        { line: 3, text: 'Max, m@x.org', reason: 'inactive', status: 'Status: Suspended' },
        { line: 4, text: 'Sam, s@x.org', reason: 'unknownStatus', status: 'Status: Staged', person },
      ],
      ignoredColumns: [],
    });
  });

  it('skips leavers although there is an address above the titles', () => {
    expect(read('a@x.org\nemail,status\nm@x.org,Suspended')).toEqual(['a@x.org', '3 inactive']);
  });

  it("doesn't invite the name that Entra makes up for an outsider", () => {
    expect(read('userPrincipalName,mail\njo_y.org#EXT#@x.onmicrosoft.com,')).toEqual(['2 noAddress']);
  });

  it('refuses a workbook, a broken table, and a list that is too long', () => {
    for (const rows of ['"Ann,a@x.org', '"Ann,a@x.org\nBen,b@x.org\n"Cat",c@x.org'])
      expect(() => read(`name,email\n${rows}`)).toThrow(
        expect.objectContaining({ reason: 'ADDRESS_LIST_MALFORMED' }),
      );
    expect(() => read('PK\x03\x04')).toThrow(expect.objectContaining({ reason: 'ADDRESS_LIST_UNREADABLE' }));
    expect(() => read('a@x.org\n'.repeat(10_001))).toThrow(
      expect.objectContaining({ reason: 'ADDRESS_LIST_TOO_LONG' }),
    );
  });
});

/** What the review shows: the people, the questions, the other skipped entries, and the ignored columns. */
function review(text: string): string[] {
  const { people, skipped, ignoredColumns } = readAddressList(Buffer.from(text));
  const shown = ({ name, address, guest }: (typeof people)[number]) =>
    `${name} <${address}>${guest ? ' guest' : ''}`.trim();
  return [
    ...people.map(shown),
    ...skipped.map(({ line, reason, status, person }) =>
      person ? `${status}? ${shown(person)}` : `${line} ${reason}`,
    ),
    ...ignoredColumns.map(({ number, title, example }) => `ignored ${title || `${number} ${example}`}`),
  ];
}

describe.each(['\t', ',', ';', ', ', '; ', '|'])('columns separated by %j', (separator) => {
  it.each([
    ['Bob Ray/bob@x.org/Deactivated', ['1 inactive']],
    ['bob@x.org/Suspended', ['1 inactive']],
    ['Deactivated/Bob Ray/b@x.org', ['1 inactive']],
    ['Bob Ray <b@x.org>/Guest', ['Bob Ray <b@x.org> guest']],
    ['Bob/Ray/b@x.org/Member/Deactivated', ['1 inactive']],
    ['Bob Ray/bob@x.org/Staged', ['Staged? Bob Ray <bob@x.org>']],
    ['Bob Ray/bob@x.org/Beurlaubt', ['Beurlaubt? Bob Ray <bob@x.org>']],
    ['Ann Lee/a@x.org/TRUE\nBob Ray/b@x.org/FALSE', ['TRUE? Ann Lee <a@x.org>', 'FALSE? Bob Ray <b@x.org>']],
    ['Ann Lee/a@x.org\nBob Ray/b@x.org/Gast', ['Ann Lee <a@x.org>', 'Bob Ray <b@x.org> guest']],
    ['ann@x.org/Ann/Lee/Active\nbob@x.org/Bob/Ray/Left', ['Ann Lee <ann@x.org>', '2 inactive']],
    ['alee/Ann Lee/ann@x.org/+49 30 123/Active', ['alee? Ann Lee <ann@x.org>', 'ignored 4 +49 30 123']],
    ['Ann Lee/a@x.org/boss@x.org/Active', ['Ann Lee <a@x.org>', 'ignored 3 boss@x.org']],
    ['Bob Ray/bob.x.org/Guest\nCy Poe/c@x.org/Guest', ['Cy Poe <c@x.org> guest', '1 noAddress']],
    ['Bob Ray//Deactivated\nCy Poe/c@x.org/Guest', ['Cy Poe <c@x.org> guest', '1 inactive']],
    ['Bob Ray/bob@x/Guest\nCy Poe/c@x.org/Member', ['Cy Poe <c@x.org>', '1 invalidAddress']],
    ['Email\nb@x.org/Deactivated\nc@x.org/Guest', ['<c@x.org> guest', '2 inactive']],
    [
      'Name/Email\nBob Ray/b@x.org/Deactivated\nCy/c@x.org//12',
      ['Cy <c@x.org>', '2 inactive', 'ignored 4 12'],
    ],
    ['Email/Team/Password\na@x.org/Sales/secret', ['<a@x.org>', 'ignored Team', 'ignored Password']],
    ['Email/HR\na@x.org/Active\nb@x.org/T', ['<a@x.org>', 'HR: T? <b@x.org>']],
    ['Email/Contract status\na@x.org/Open', ['Contract status: Open? <a@x.org>']],
    ['Email/Kind\na@x.org/Member\nb@x.org/Guest', ['<a@x.org>', 'Kind: Guest? <b@x.org> guest']],
    ['Email/Left on\na@x.org/\nb@x.org/2026-01-31', ['<a@x.org>', 'Left on: 2026-01-31? <b@x.org>']],
    ['Email/External\na@x.org/no\nb@x.org/yes', ['<a@x.org>', 'External: yes? <b@x.org>']],
    ['Email/Role\na@x.org/Admin\nb@x.org/Partner', ['<a@x.org>', 'Role: Partner? <b@x.org>']],
    ['Email/Notes\nb@x.org/left in May', ['Notes: left in May? <b@x.org>', 'ignored Notes']],
    [
      'Email/Name\na@x.org/Al Guest\nb@x.org/Bo (left)',
      ['Al Guest <a@x.org>', 'Name: Bo (left)? Bo (left) <b@x.org>'],
    ],
  ])('%j', (text, expected) => expect(review(text.replaceAll('/', separator))).toEqual(expected));

  it('names a column with many values as ignored, and still asks about a status in it', () => {
    const teams = ['Sales', 'Legal', 'IT', 'Support', 'Design', 'Finance', 'Research', 'Deactivated'];
    const rows = teams.map((team, i) => ['Jo Doe', `p${i}@x.org`, team].join(separator));
    expect(review(rows.join('\n')).slice(-3)).toEqual([
      'Jo Doe <p6@x.org>',
      'Deactivated? Jo Doe <p7@x.org>',
      'ignored 3 Sales',
    ]);
  });
});

it.each([
  ['Bob Ray b@x.org Deactivated', ['1 inactive']],
  ['Bob Ray <b@x.org> (guest)', ['Bob Ray <b@x.org> guest']],
  ['b@x.org - suspended', ['1 inactive']],
  ['b@x.org (Bob Ray)', ['Bob Ray <b@x.org>']],
  ['Bob (deactivated) <b@x.org>', ['Bob (deactivated)? Bob (deactivated) <b@x.org>']],
  ['"Ray, Bob",b@x.org,"Guest"', ['Ray, Bob <b@x.org> guest']],
  ['Bob Ray,b@x.org,"1 Main St\nSpringfield",Deactivated', ['1 inactive', 'ignored 3 1 Main St Springfield']],
  ['Ray, Bob;b@x.org;Guest', ['Ray, Bob <b@x.org> guest']],
])('finds the status beside the address in %j', (text, expected) => expect(review(text)).toEqual(expected));
