import { expect, it } from 'vitest';
import { pageFacts } from './page-facts.js';

const facts = (html: string, type = 'text/html') => pageFacts(Buffer.from(html), type);

it('prefers Open Graph, and takes the first of each', () => {
  const html = `<title>Plain</title><meta name=description content=plain>
    <script>'<meta property="og:title" content="in a script">'</script>
    <META PROPERTY="og:title" CONTENT="Fish &amp; chips &#x1F41F;"><meta property="og:title" content="second">
    <meta property="og:image" content=" /a.png "><meta property="og:site_name" content="The\n  shop">`;
  expect(facts(html)).toEqual({
    title: 'Fish & chips 🐟',
    description: 'plain',
    siteName: 'The shop',
    picture: '/a.png',
  });
});

it('takes the title of the page, not that of a drawing', () => {
  expect(facts('<head><title>A &lt;b&gt; page</title></head><body><svg><title>Icon').title).toBe(
    'A <b> page',
  );
  expect(facts('<head></head><body><svg><title>Icon</title></svg>').title).toBe('');
  expect(facts('<body><svg><title/><style/></svg><title>Late</title>').title).toBe('Late');
});

it('finds tags in the body, however deep, and unless the head has them', () => {
  const body = `<body><svg/><svg><svg></svg><title>Icon</title></svg>${'<b>'.repeat(200_000)}
    <title>Late</title><meta name=description content="l&auml;te">`;
  expect(facts(`<head></head>${body}`)).toMatchObject({ title: 'Late', description: 'läte' });
  expect(facts(`<meta property=og:title content=First>${body}`)).toMatchObject({
    title: 'First',
    description: '',
  });
});

it('reads the encodings that pages have', () => {
  const title = (bytes: Buffer, type = 'text/html') => pageFacts(bytes, type).title;
  expect(
    title(Buffer.from('<title>\x93K\xe4se\x94</title>', 'latin1'), 'text/html; charset=ISO-8859-1'),
  ).toBe('“Käse”');
  expect(title(Buffer.from('<meta charset="shift_jis"><title>\x93\xfa\x96\x7b</title>', 'latin1'))).toBe(
    '日本',
  );
  expect(title(Buffer.from('\ufeff<title>Käse</title>', 'utf16le'))).toBe('Käse');
  expect(title(Buffer.from('<title>Käse</title>'), 'text/html; charset=nonsense')).toBe('Käse');
  expect(title(Buffer.from('<title>Grüße</title>', 'latin1'))).toBe('');
  expect(title(Buffer.from('<title>Hello</title>Grüße', 'latin1'))).toBe('Hello');
  expect(title(Buffer.from('<title>Käse</title>ä').subarray(0, -1))).toBe('Käse');
  for (const before of [
    '<script charset=iso-8859-1></script>',
    '<!-- <meta charset=koi8-r> -->',
    '<meta charset=utf-16>',
  ])
    expect(title(Buffer.from(`${before}<meta charset=utf-8><title>Käse</title>`))).toBe('Käse');
  const late = `<style>${' '.repeat(9_000)}</style><meta http-equiv=Content-Type content="text/html; charset=windows-1251">`;
  expect(title(Buffer.from(`${late}<title>\xc4\xe0</title>`, 'latin1'), 'text/html; charset=nonsense')).toBe(
    'Да',
  );
});

it('shortens texts, and removes what could disguise them', () => {
  const { title } = facts(`<title>a\u202e\u0007b${'😀'.repeat(500)}</title>`);
  expect(title).toBe(`a b${'😀'.repeat(196)}…`);
});
