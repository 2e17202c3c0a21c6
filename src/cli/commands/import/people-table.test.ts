import { expect, it } from 'vitest';
import { TableError } from '../../../platform/people-list/list-text.js';
import { readPeople } from './people-table.js';

const read = (text: string | Buffer) =>
  readPeople(Buffer.from(text))
    .people.filter(({ standing }) => standing === 'present')
    .map(({ username, displayName, role }) => [username, displayName, role].filter(Boolean).join('|'));

const rows = [
  ['username', 'name', 'role'],
  ['ben', 'Ben Müller', 'guest'],
  ['cat', 'Cat "Kitty" Low, Dr.', ''],
];
const wanted = ['ben|Ben Müller|guest', 'cat|Cat "Kitty" Low, Dr.'];
const saved = (separator: string, end = '\n') =>
  rows
    .map((cells) =>
      cells.map((cell) => (/[",;\t]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell)).join(separator),
    )
    .join(end) + end;

it.each([
  ['commas', saved(',')],
  ['semicolons', saved(';', '\r\n')],
  ['tabs', saved('\t')],
  ['old line ends', saved(',', '\r')],
  ['lines of two systems', saved(',', '\r\n').replace('\r\ncat', '\ncat')],
  ['spaces after its commas', saved(',').replaceAll(',"', ', "')],
  ['a byte order mark', `\ufeff${saved(';')}`],
  ['UTF-16', Buffer.from(`\ufeff${saved('\t', '\r\n')}`, 'utf16le')],
  ['the separator in the first line', `sep=;\r\n${saved(';', '\r\n')}`],
  ['a title, and empty rows', `The crew;;\n;;\n${saved(';')};;\n\n`],
  [
    'other columns in another order',
    'E-Mail,Role,Full Name,User_Name\nb@x,guest,Ben Müller,ben\n,,"Cat ""Kitty"" Low, Dr.",cat\n',
  ],
])('reads a table with %s', (_, text) => {
  expect(read(text)).toEqual(wanted);
});

it.each([
  [
    'Slack',
    'username,email,status,has-2fa,userid,fullname,displayname\nben,b@x,Member,1,U1,Ben Müller,benny\n',
  ],
  ['Active Directory', '"SamAccountName","DisplayName"\n"ben","Ben Müller"\n'],
])('knows how %s names the columns', (_, text) => {
  expect(read(text)).toEqual(['ben|Ben Müller']);
});

it.each([
  'BENUTZERNAME;Vorname;Nachname;Rolle\nben;Ben;Müller;guest',
  'Nom d’utilisateur;Nom;Prénom;Rôle\nben;Müller;Ben;guest',
  'Usuario;Nombre;Apellidos;Rol\nben;Ben;Müller;guest',
  'Nome de usuário;Nome;Sobrenome;Função\nben;Ben;Müller;guest',
  'Nome utente;Cognome;Nome;Ruolo\nben;Müller;Ben;guest',
  'Gebruikersnaam;Volledige naam;Rol\nben;Ben Müller;guest',
  'Nazwa użytkownika;Imię i nazwisko;Rola\nben;Ben Müller;guest',
  'Имя пользователя;Имя;Фамилия;Роль\nben;Ben;Müller;guest',
  '用户名;姓名;角色\nben;Ben Müller;guest',
  'ユーザー名;氏名;役割\nben;Ben Müller;guest',
  'Username;First Name;Last Name;Name;Role\nben;Ben;Müller;Ben M.;guest',
])('knows the titles of other languages: %s', (text) => {
  expect(read(text)).toEqual(['ben|Ben Müller|guest']);
});

it('reads a list of usernames', () => {
  expect(read('ben\r\n\r\n cat \n')).toEqual(['ben', 'cat']);
  expect(read('')).toEqual([]);
});

it('names the line of each person, and columns that it does not use', () => {
  const { people, ignored } = readPeople(Buffer.from('username,phone,name\nben,1,"a\nb"\ncat,2,c\n'));
  expect(people.map(({ line }) => line)).toEqual([3, 4]);
  expect(ignored).toEqual([{ number: 2, title: 'phone', example: '' }]);
});

it.each([
  ['name,role\nBen Miller,member\n', /no username column.* Benutzername, nom d’utilisateur,/],
  ['username,name\nben,Ben\ncat,"Cat\ndan,Dan\n', /^line \d: a quotation mark/],
  // As Excel saves "CSV" in western Europe, and in Russia.
  [
    Buffer.from('Benutzername;Anzeigename\r\nann;Ann\r\nben;Ben M\xfcller\r\n', 'latin1'),
    /^line 3: the text is not encoded as .* "CSV UTF-8"\.$/,
  ],
  [
    Buffer.from('username,name\nivan,\xc8\xe2\xe0\xed\n', 'latin1'),
    /^line 2: the text is not encoded as .* "CSV UTF-8"\.$/,
  ],
  [Buffer.from('username\nben\n', 'utf16le'), /UTF-16 without a byte order mark.* "CSV UTF-8"\.$/],
])('says what is wrong with %j', (text, message) => {
  expect(() => readPeople(Buffer.from(text))).toThrow(TableError);
  expect(() => readPeople(Buffer.from(text))).toThrow(message);
});

it('says how to save a workbook', () => {
  expect(() => read(Buffer.from('504b03041400060008000000', 'hex'))).toThrow(
    /is a spreadsheet workbook.*CSV UTF-8/,
  );
});

it.each([
  ['Enabled', 'True', 'False'],
  ['accountEnabled', '1', '0'],
  ['Aktiv', 'WAHR', 'FALSCH'],
  ['Deactivated', '', 'x'],
  ['is_disabled', 'no', 'yes'],
  ['Block credential', 'False', 'True'],
  ['Deactivated date (UTC)', '', '2024-03-01'],
  ['Account type', 'Member', 'Bot'],
  ['status', 'Member', 'Deactivated'],
  ['Status', '', 'Suspended'],
  ['Status', 'On leave', 'Former employee'],
  ['Status', 'Elternzeit', 'Ausgeschieden'],
])('leaves out people who have left by the column %s', (title, stays, left) => {
  const { people, ignored } = readPeople(Buffer.from(`username,${title}\nben,${stays}\ncat,${left}\n`));
  expect([people.map(({ standing }) => standing), ignored]).toEqual([['present', 'gone'], []]);
});

it('ignores a state column that is empty', () => {
  expect(read('username,Enabled\nben,\ncat,\n')).toEqual(['ben', 'cat']);
});

it('makes usernames from addresses if a directory has no others', () => {
  expect(read("Name,Email\nBen,ben.o'neil@x.org")).toEqual(['ben.oneil|Ben']);
  expect(read('User,Login,Status\nBen Low,ben@x.org,ACTIVE')).toEqual(['ben|Ben Low']);
  expect(read('username,email\n,ben@x.org')).toEqual(['']);
  expect(read('ben\nmail\ncat')).toEqual(['ben', 'mail', 'cat']);
});

it('refuses a row whose cells have moved, because one of them contains the separator', () => {
  expect(() => read('username,name,password\nben,Smith, Ben,a secret\n')).toThrow(
    'line 2: there are more cells',
  );
  expect(() => read('username,name\nben,Ben,,\n')).not.toThrow();
});

it('refuses a row with a cut password also if its last column is empty', () => {
  const table = 'username,password,name\nben,a secret,Ben\nann,long,password,\n';
  expect(() => read(table)).toThrow('line 3: there are more cells');
  expect(read('username,password\nben,a secret,\nann,another one,\n')).toEqual(['ben', 'ann']);
});

it("keeps the guests of Slack's list guests, and leaves its bots out", () => {
  const table = 'username,status\nann,Admin\nben,Single-Channel Guest\ncat,Multi-Channel Guest\nci,Bot\n';
  expect(read(table)).toEqual(['ann', 'ben|guest', 'cat|guest']);
  expect(read('username,status\nann,Invite pending\nben,Externer Gast\n')).toEqual(['ann', 'ben|guest']);
  expect(read('username,user_type\nann,1\nben,Invitee\n')).toEqual(['ann', 'ben']);
  expect(read('username,userType\nann,Member\nben,Guest\n')).toEqual(['ann', 'ben|guest']);
});

it("reads the titles of Google's list, and not its stars as passwords", () => {
  const head = 'First Name [Required],Last Name [Required],username,Password [Required],Status [READ ONLY]';
  const table = readPeople(Buffer.from(`${head}\nBen,Low,ben,****,Active\nCat,Low,cat,****,Suspended\n`));
  expect(table).toMatchObject({ people: [{ displayName: 'Ben Low', password: '' }, { standing: 'gone' }] });
});
