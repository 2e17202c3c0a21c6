import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { pressAtRest } from '../testkit/browser/at-rest.js';
import { TestBrowser, type PersonOptions } from '../testkit/browser/browser.js';
import { named, pattern, t } from '../testkit/browser/texts.js';
import { connect, join } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ intercepts: true });
const server = shared(() => startServer());

/** Somebody at a browser, to whom a colleague has sent this text. */
async function reader(name: string, text: string, options: PersonOptions = {}) {
  const client = connect(server().address);
  const other = `${name}-colleague`;
  const colleague = await join(client, other);
  const person = await browser.person({ permissions: ['clipboard-read', 'clipboard-write'], ...options });
  const { page } = person;
  await person.signUp(server().webAddress, name);
  const target = { case: 'username' as const, value: name };
  const say = async (text: string) =>
    client.messages.sendMessage({ target, text, clientMessageId: randomUUID() }, colleague);
  const conversationId = (await say(text)).message?.conversationId ?? '';
  await page.goto(`${server().webAddress}/#/conversation/${conversationId}`);
  const stored = async () =>
    (await client.messages.listMessages({ target }, colleague)).messages.map((one) => one.text);
  const button = (label: string | RegExp) => page.getByRole('button', { name: label, exact: true });
  const copied = () => expect.poll(async () => page.evaluate('navigator.clipboard.readText()'));
  return { person, page, other, row: person.messages(other).last(), say, stored, button, copied };
}

it('colours, copies, finds and wraps folded code in a list, and colours files', async () => {
  const lines = Array.from({ length: 40 }, (_, i) => `if ready: print("${'wide '.repeat(40)}line${i}x")`);
  const text = `# Q&amp;A\n1. First\n1. Run:\n${['```py', ...lines, '```'].map((line) => `   ${line}`).join('\n')}`;
  const { page, row, button, copied } = await reader('ann', text, {
    viewport: { width: 1920, height: 1000 },
  });
  await row.locator('[data-scope=keyword]').first().waitFor();
  expect(new Set(await row.locator('[data-scope=keyword]').allTextContents())).toEqual(new Set(['if']));
  expect(await row.innerText()).toMatch(/Q&A\s*1\.\s*First\s*2\.\s*Run/);
  expect(await row.getByRole('heading').count()).toBe(0);
  await button(t('messages.copyCode')).click();
  await copied().toBe(lines.join('\n'));
  await page.evaluate(`getSelection().selectAllChildren(document.querySelector('[data-said]'))`);
  await page.keyboard.press('Control+c');
  await copied().toBe(text);

  await pressAtRest(page, 'Control+f');
  await page.locator('[role=search] input').fill('line35x');
  await expect
    .poll(async () => page.evaluate(`[...(CSS.highlights.get('revealed') ?? [])].join()`))
    .toBe('line35x');

  const width = async (selector: string) => (await row.locator(selector).boundingBox())?.width ?? 0;
  expect(await width('[data-wide]')).toBeGreaterThan(1_000);
  expect(await width('pre')).toBeGreaterThan(await width('[data-wide]'));
  await button(t('messages.wrapCode')).click();
  await page.reload();
  await expect.poll(async () => (await width('pre')) / (await width('[data-wide]'))).toBe(1);

  await page
    .locator('input[type=file]')
    .setInputFiles([{ name: 'fix.patch', mimeType: 'text/plain', buffer: Buffer.from('-old\n+new\n') }]);
  await page.getByRole('button', named('conversation.send')).click();
  await page.getByRole('button', { name: pattern('files.open', { name: /.*fix\.patch.*/ }) }).click();
  expect(await page.getByRole('dialog').locator('[data-scope=addition]').textContent()).toBe('+new');
});

it('leaves code plain if its grammar does not load', async () => {
  const { page, row, say } = await reader('eve', 'Hello');
  await page
    .context()
    .route('**/syntax-rust-*', async (route) =>
      route.fulfill({ contentType: 'text/javascript', body: 'throw 1' }),
    );
  await say('```rust\nfn main() {}\n```\n```go\nreturn\n```');
  await expect.poll(async () => row.locator('[data-scope]').allTextContents()).toEqual(['return']);
  expect(await row.innerText()).toContain('fn main() {}');
});

it('shows where a link leads, and asks before opening a misleading one', async () => {
  const href = `${server().webAddress}/icon.png`;
  const { page, row, button } = await reader('ben', `[the plan](${href}) [https://bank.example](${href})`, {
    hasTouch: true,
  });
  const link = row.getByRole('link', { name: 'the plan' });
  await button(pattern('messages.link.leadsTo', { host: /127\.0\.0\.1.*/ })).press('Shift+Tab');
  await page.getByRole('tooltip').getByText(href).waitFor();
  await link.tap();
  await page.getByRole('dialog').getByText(href).waitFor();
  await button(t('common.cancel')).click();
  await button(pattern('messages.link.leadsTo', { host: /127\.0\.0\.1.*/ })).click();
  await page.getByRole('dialog').getByText(t('messages.link.misleading')).waitFor();
  expect(page.context().pages()).toHaveLength(1);
  await page.evaluate('void (window.open = (url) => { window.opened = url; })');
  await button(t('messages.link.open')).click();
  expect(await page.evaluate('window.opened')).toBe(href);
});

it('shows the path of a relative link as a tooltip', async () => {
  const { row } = await reader('finn', 'See [the guide](docs/guide.md) first');
  await expect.poll(async () => row.getByTitle('docs/guide.md').allTextContents()).toEqual(['the guide']);
});

it('lets only the author tick tasks, and loses neither quick ticks nor the edit of another device', async () => {
  const { person, page, other, row, stored, button } = await reader('cleo', '- [ ] theirs');
  const box = (name: string, on = page) => on.getByRole('checkbox', { name, disabled: false });
  await page.getByRole('checkbox', { name: 'theirs', disabled: true }).waitFor();
  await person.say(other, '- [ ] build\n- [ ] test\n- [ ] ship');
  await box('ship').waitFor();
  await row.getByRole('checkbox').evaluateAll((all: { click: () => void }[]) => {
    for (const one of all) one.click();
  });
  await expect.poll(stored).toContain('- [x] build\n- [x] test\n- [x] ship');

  const device = await browser.person();
  await device.logIn(server().webAddress, 'cleo');
  await device.page.goto(page.url());
  person.nodesFail = true;
  await box('ship', device.page).waitFor();
  const release = await person.hold('EditMessage');
  await box('build').click();
  await box('ship', device.page).click();
  await expect.poll(stored).toContain('- [x] build\n- [x] test\n- [ ] ship');
  release();
  await button(t('changes.keepCurrent')).waitFor();
  expect(await stored()).toContain('- [x] build\n- [x] test\n- [ ] ship');
});
