import { expect, it } from 'vitest';
import { atRest } from '../testkit/browser/at-rest.js';
import { emojiButton } from '../testkit/browser/background-parts.js';
import { TestBrowser, type PersonOptions } from '../testkit/browser/browser.js';
import { named, pattern, t } from '../testkit/browser/texts.js';
import { connect, join } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();
const server = shared(() => startServer());

/** Somebody who has the conversation open in which another one has said something. */
async function reader(name: string, said: readonly string[], options: PersonOptions = {}) {
  const other = `${name}-other`;
  const client = connect(server().address);
  const others = await join(client, other);
  const person = await browser.person(options);
  const { page } = person;
  await person.signUp(server().webAddress, name);
  const target = { case: 'username' as const, value: name };
  for (const [at, text] of said.entries())
    await client.messages.sendMessage({ target, text, clientMessageId: `${name}-${at}` }, others);
  await person.talkTo(other);
  // What comes later moves the messages, and the cursor in a draft.
  await expect.poll(() => person.messages(other).count()).toBe(said.length);
  return { person, page, other, field: person.field(other), messages: person.messages(other) };
}

it('copies exactly what was said, whole, in part and over several messages', async () => {
  const said = [
    'rm -i notes',
    '*two* lines:\n- one\n- _two_\n> three\n| a | b |\n|---|---|\n| 1 | 2 |',
    'use `ls`:\n```sh\nls -l\n```\nthat is all',
    'the last one',
  ];
  const { page, messages } = await reader('copier', said, {
    permissions: ['clipboard-read', 'clipboard-write'],
  });
  const copied = async () => {
    await page.evaluate(`navigator.clipboard.writeText('nothing')`);
    await page.keyboard.press('Control+c');
    return page.evaluate<string>('navigator.clipboard.readText()');
  };
  const line = (text: string) => messages.getByText(text, { exact: true });
  // Formatting comes later, and moves the lines between two clicks.
  await messages.locator('strong').waitFor();
  await messages.locator('pre').waitFor();
  await line('rm -i notes').click({ clickCount: 3 });
  expect(await copied()).toBe('rm -i notes');
  await line('the last one').dblclick({ position: { x: 5, y: 5 } });
  expect(await copied()).toBe('the');
  await messages.locator('strong').dblclick();
  expect(await copied()).toBe('two');
  await messages.getByRole('button', named('messages.copyCode')).click();
  await expect.poll(() => page.evaluate('navigator.clipboard.readText()')).toBe('ls -l');

  const [from, to] = [await line('rm -i notes').boundingBox(), await line('the last one').boundingBox()];
  if (!from || !to) throw new Error('the messages are not shown');
  await page.mouse.move(from.x - 1, from.y + 5);
  await page.mouse.down();
  await page.mouse.move(to.x + to.width + 2, to.y + to.height - 5, { steps: 4 });
  await page.mouse.up();
  expect(await copied()).toBe(said.join('\n'));
});

it('writes an emoji as if it was typed, and shows it in colours', async () => {
  const { page, field } = await reader('painter', ['😀']);
  const pick = async () => {
    await emojiButton(page).click();
    await page.getByRole('button', { name: '🎉' }).click();
  };
  await field.pressSequentially('good day');
  for (let i = 0; i < 4; i += 1) await page.keyboard.press('ArrowLeft');
  await pick();
  await expect.poll(() => field.inputValue()).toBe('good🎉 day');
  await page.keyboard.press('Control+z');
  expect(await field.inputValue()).toBe('good day');
  await field.selectText();
  await pick();
  await expect.poll(() => field.inputValue()).toBe('🎉');
  await page.keyboard.press('Control+z');
  expect(await field.inputValue()).toBe('good day');

  expect(await page.evaluate(paintsInColour)).toBe(true);
});

/** Runs in the page: whether its font for texts has an emoji with another colour than the ink. */
const paintsInColour = `(async () => {
  const { fontFamily } = getComputedStyle(document.body);
  const font = '40px ' + fontFamily;
  await document.fonts.load(font, '😀');
  const context = document.createElement('canvas').getContext('2d');
  context.font = font;
  context.fillText('😀', 10, 60);
  const { data } = context.getImageData(0, 0, 80, 80);
  return data.some((red, at) => at % 4 === 0 && Math.abs(red - data[at + 2]) > 60);
})()`;

it('finds everybody without a letter, and notes to oneself', async () => {
  const { page } = await reader('finder', []);
  const find = page.getByRole('searchbox', named('list.findAll'));
  const people = page.getByRole('navigation', named('finding.peopleAndGroups'));
  await find.click();
  await people.getByRole('link', { name: 'finder-other' }).waitFor();
  await expect.poll(() => people.getByRole('link').nth(3).innerText()).toContain(t('common.notes'));
  await page.keyboard.press('Escape');
  await people.waitFor({ state: 'detached' });
  await find.fill('@finder-o');
  await people.getByRole('link', { name: 'finder-other' }).waitFor();
  await find.fill('notes');
  await people.getByRole('link', { name: t('common.notes') }).click();
  await page.getByRole('textbox', named('conversation.messageToYourself')).waitFor();
});

it('closes what lies over a page when another one is shown', async () => {
  const { page } = await reader('walker', []);
  await page.keyboard.press('Control+/');
  await page.getByRole('dialog', named('shortcuts.title')).waitFor();
  await atRest(page);
  await page.goBack();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await page.getByRole('button', { name: pattern('list.account') }).click();
  await page.getByRole('menuitem', named('menus.settings')).waitFor();
  await atRest(page);
  await page.goForward();
  await page.getByRole('menu').waitFor({ state: 'detached' });
});

it('says no longer what is wrong with a field when it is right', async () => {
  const { page } = await browser.person();
  await page.goto(server().webAddress);
  await page.getByRole('button', named('welcome.makeAccount')).click();
  const [name, password] = [
    page.getByRole('textbox', named('common.username')),
    page.getByRole('textbox', named('common.password')),
  ];
  await name.fill('a b');
  await password.fill('short');
  await page.getByRole('button', named('welcome.signUp')).click();
  await page.getByText(pattern('welcome.usernameInvalid')).waitFor();
  await name.fill('ab');
  await page.getByText(pattern('welcome.usernameInvalid')).waitFor({ state: 'detached' });
  expect(await name.getAttribute('aria-invalid')).toBe('false');
  expect(await password.getAttribute('aria-invalid')).toBe('true');
  await name.and(page.locator(':focus')).waitFor();
});

it('takes a username with the spaces that the keyboards of phones add', async () => {
  const [here, elsewhere] = [await browser.person(), await browser.person()];
  await here.signUpOnPage(server().webAddress, 'spacer ');
  await elsewhere.logIn(server().webAddress, ' spacer ');
});

it('has icons for browsers and home screens that take no drawing', async () => {
  const { page } = await browser.person();
  await page.goto(server().webAddress);
  const { icons } = (await (await fetch(`${server().webAddress}/manifest.webmanifest`)).json()) as {
    icons: { src: string; sizes: string; type: string; purpose: string }[];
  };
  const apple = await page.locator('link[rel=apple-touch-icon]').getAttribute('href');
  const all = [...icons, { src: apple ?? '', sizes: '180x180', type: 'image/png', purpose: 'any' }];
  const pictures = all.filter(({ type }) => type === 'image/png');
  expect(pictures.map(({ sizes }) => sizes)).toEqual(expect.arrayContaining(['192x192', '512x512']));
  for (const { src, sizes } of pictures) {
    const size = await page.evaluate<string>(`(async () => {
      const image = new Image();
      image.src = ${JSON.stringify(src)};
      await image.decode();
      return image.naturalWidth + 'x' + image.naturalHeight;
    })()`);
    expect(size).toBe(sizes);
  }
});
