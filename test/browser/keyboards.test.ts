import { expect, it } from 'vitest';
import { backgroundParts, emojiButton } from '../testkit/browser/background-parts.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { named, t } from '../testkit/browser/texts.js';
import { connect, join } from '../testkit/client/api-client.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

// Keyboards and input methods for other languages than English.

const browser = TestBrowser.use();
const server = shared(() => startServer());
const ctrl = 2;

async function writing(name: string) {
  const other = `${name}-other`;
  const client = connect(server().address);
  const others = await join(client, other);
  const person = await browser.person();
  await person.signUp(server().webAddress, name);
  await person.talkTo(other);
  const keys = await person.context.newCDPSession(person.page);
  const press = async (key: string, code: string, { modifiers = 0, keyCode = 0 } = {}) => {
    const about = { key, code, modifiers, windowsVirtualKeyCode: keyCode };
    await keys.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', ...about });
    await keys.send('Input.dispatchKeyEvent', { type: 'keyUp', ...about });
  };
  const compose = async (text: string) =>
    keys.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
  const said = async () => {
    const target = { case: 'username' as const, value: name };
    const { messages } = await client.messages.listMessages({ target }, others);
    return messages.map(({ text }) => text).reverse();
  };
  return { person, page: person.page, field: person.field(other), other, keys, press, compose, said };
}

it('knows its shortcuts on a Russian keyboard, and letters of an Arabic one wherever the focus is', async () => {
  const { person, page, field, other, press } = await writing('cyril');
  await emojiButton(page).waitFor();
  await backgroundParts(page);
  await field.fill('жирный');
  await field.press('Control+a');
  await press('и', 'KeyB', { modifiers: ctrl, keyCode: 66 });
  expect(await field.inputValue()).toBe('*жирный*');
  await press('л', 'KeyK', { modifiers: ctrl, keyCode: 75 });
  await page.getByRole('combobox', named('palette.title')).and(page.locator(':focus')).waitFor();
  await page.keyboard.press('Escape');
  await field.fill('');
  await person.say(other, 'a line');
  const message = person.messages(other).first();
  await message.getByText(t('conversation.sent'), { exact: true }).waitFor();
  await message.click();
  // One key that writes two letters.
  const lamAlef = `new KeyboardEvent('keydown', { key: 'لا', bubbles: true })`;
  await page.evaluate(`document.querySelector('[data-row=message]').dispatchEvent(${lamAlef})`);
  await field.and(page.locator(':focus')).waitFor();
});

it('sends with the Enter that ends a Korean syllable, and breaks the line with Shift', async () => {
  const { field, keys, press, compose, said } = await writing('hangul');
  await field.click();
  /** What a Korean input method does with Enter: it ends the syllable, and leaves the key to the field. */
  const enter = async (text: string, modifiers = 0) => {
    await press('Process', 'Enter', { keyCode: 229, modifiers });
    await keys.send('Input.insertText', { text });
    await keys.send('Input.dispatchKeyEvent', { type: 'char', text: '\r', modifiers });
  };
  await compose('안녕');
  await enter('안녕', 8);
  expect(await field.inputValue()).toBe('안녕\n');
  await compose('하세요');
  await enter('하세요');
  await expect.poll(said).toEqual(['안녕\n하세요']);
  expect(await field.inputValue()).toBe('');
});

it('sends what is still being composed when the button is clicked, once', async () => {
  const { page, field, compose, said } = await writing('clicker');
  await field.click();
  await compose('안녕');
  await page.getByRole('button', named('conversation.send')).click();
  await expect.poll(said).toEqual(['안녕']);
  expect(await field.inputValue()).toBe('');
  await compose('네');
  await page.getByRole('button', named('conversation.send')).click();
  await expect.poll(said).toEqual(['안녕', '네']);
});
