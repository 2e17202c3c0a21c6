import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { TestBrowser, desktop, phone, type Person } from '../testkit/browser/browser.js';
import { named, t } from '../testkit/browser/texts.js';
import { connect, join } from '../testkit/client/api-client.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();
const kib = 1_024;

/** Shown exactly as they are. */
const plain = [
  '<script>window.harmed = "script"</script>',
  '<img src=x onerror="window.harmed = 1"><svg onload=alert(1)><iframe src="javascript:alert(1)">',
  '</li></ol><h1>broken out</h1> {{constructor}} ${1}',
  'before \u202Egnp.exe\u2066 in between',
  'none\u200Bof\u200Dthis\uFEFFis\u2060seen',
  '\u200B',
  'a\u0301\u0302\u0303\u0304'.repeat(200),
  'javascript:alert(1) data:text/html,<script>alert(1)</script> vbscript:x file:///etc/passwd',
  'x'.repeat(16 * kib),
  '😀'.repeat(1_000),
  '👩‍👩‍👧‍👦'.repeat(600),
  'line\r\nby\rline\u2028and\u2029more',
  '__proto__ constructor null undefined NaN',
];
/** With marks that are not shown themselves. */
const marked = [
  '&lt;b&gt; &#60;script&#62; [run](javascript:alert(1)) ![picture](https://example.com/a.png)',
  '`'.repeat(8 * kib),
  '```\n<script>window.harmed = "code"</script>\n```',
  '`<b>`'.repeat(2_000),
];
const link = 'see https://example.com/a_(b)?q="><script>window.harmed=1</script>, or http://[bad';

it('shows hostile text as text, in both directions and at every width', async () => {
  const server = await startServer();
  const client = connect(server.address);
  const ben = await join(client, 'ben');
  const ann = await browser.person();
  await ann.signUp(server.webAddress, 'ann');
  const texts = [...plain, ...marked, link];
  for (const [i, text] of texts.entries()) {
    const target = { case: 'username' as const, value: 'ann' };
    await client.messages.sendMessage({ target, text, clientMessageId: `m${i}` }, ben);
    // The list shows the last line of each.
    if (i === 0) await ann.page.getByRole('link', { name: /ben/ }).click();
  }
  const rows = ann.messages('ben');
  await eventually('all are there', async () => (await rows.count()) === texts.length);
  await showsOnlyText(ann);
  // Long ones show their beginning until they are asked for.
  const more = rows.getByRole('button', named('messages.showAll'));
  await eventually('all is shown', async () => {
    if ((await more.count()) > 0) await more.first().click();
    // The button comes with the part of the page that formats texts.
    if ((await rows.locator('[data-unformatted]').count()) > 0) return false;
    const shown = await rows.allTextContents();
    return plain.every((text, i) => shown[i]?.includes(text)) && (await more.count()) === 0;
  });
  await showsOnlyText(ann);
  expect(await rows.nth(plain.length).innerText()).toContain('<b> <script>');

  // The only links that the texts did not make are those to their sender.
  for (const sender of await rows.locator('a[data-person]').all()) {
    expect(await sender.getAttribute('href')).toMatch(/^#\/.*ben$/);
  }
  const links = await rows
    .locator('a:not([data-person])')
    .evaluateAll((all: { href: string; rel: string }[]) => all.map(({ href, rel }) => ({ href, rel })));
  for (const { href, rel } of links) {
    expect(href).toMatch(/^https?:\/\//);
    expect(rel).toContain('noopener');
  }
  expect(links.some(({ href }) => href.startsWith('https://example.com/'))).toBe(true);
  for (const size of [desktop, phone]) {
    await ann.page.setViewportSize(size);
    for (const element of ['document.documentElement', 'document.querySelector("ol").parentElement']) {
      const wide = await ann.page.evaluate<number>(`${element}.scrollWidth - ${element}.clientWidth`);
      expect([size.width, element, wide]).toEqual([size.width, element, 0]);
    }
  }

  // One's own, from the keyboard's side: what is sent is what was typed.
  await ann.page.setViewportSize(desktop);
  for (const text of [plain[0] ?? '', '‮evil‬ \u200B ok', '😀'.repeat(1_000)]) {
    const before = await rows.count();
    await ann.say('ben', text);
    await eventually('it has a row of its own', async () => (await rows.count()) > before);
    await rows.last().getByText(t('conversation.sent'), { exact: true }).waitFor();
    expect(await rows.last().textContent()).toContain(text);
  }
  await showsOnlyText(ann);
});

it('shows hostile titles as text, wherever a group is shown', async () => {
  const server = await startServer();
  const client = connect(server.address);
  const ben = await join(client, 'ben');
  const ann = await browser.person();
  await ann.signUp(server.webAddress, 'ann');
  const title = `\u202E<b>x</b>${'W'.repeat(88)}`;
  const topic = `<img src=x onerror="window.harmed = 1">\u2067${'W'.repeat(400)}`;
  const request = { title, topic, handle: 'W'.repeat(32), join: 1, usernames: ['ann'] };
  const { conversation } = await client.conversations.createGroup(request, ben);
  const id = conversation?.id ?? '';
  await client.conversations.updateGroup({ conversationId: id, title: `${title}!` }, ben);
  const { page } = ann;
  for (const size of [desktop, phone]) {
    await page.setViewportSize(size);
    for (const path of [
      '',
      `conversation/${id}`,
      `conversation/${id}/details`,
      `conversation/${id}/members`,
      'groups',
      `join/${request.handle}`,
    ]) {
      await page.goto(`${server.webAddress}/#/${path}`);
      await page.getByText('WWW').locator('visible=true').first().waitFor();
      await showsOnlyText(ann);
      // Nothing has to be scrolled sideways.
      const wide = await page.evaluate<string[]>(`[...document.querySelectorAll('*')]
        .filter((one) => !['visible', 'hidden', 'clip'].includes(getComputedStyle(one).overflowX))
        .filter((one) => one.scrollWidth > one.clientWidth)
        .map((one) => one.outerHTML.slice(0, 100))`);
      expect([size.width, path, wide]).toEqual([size.width, path, []]);
    }
  }
});

async function showsOnlyText(person: Person): Promise<void> {
  const { page } = person;
  expect(await page.evaluate('window.harmed')).toBeUndefined();
  const made = 'ol script, ol img, ol svg[onload], ol iframe, ol h1, ol b';
  expect(await page.locator(made).count()).toBe(0);
  // The page's own three.
  expect(await page.evaluate('document.scripts.length')).toBe(3);
}
