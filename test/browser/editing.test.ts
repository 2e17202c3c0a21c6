import { expect, it } from 'vitest';
import type { Locator } from 'playwright-core';
import { backgroundParts } from '../testkit/browser/background-parts.js';
import { TestBrowser, phone } from '../testkit/browser/browser.js';
import { chooseFromMenu } from '../testkit/browser/message-menu.js';
import { named, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { TalkingGroup } from '../testkit/client/talking-group.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();
const server = shared(() => startServer());

/** The person has written "At six" in a channel, and has it open. */
async function start(name: string, options = {}) {
  const person = await browser.person(options);
  await person.signUp(server().webAddress, name);
  const friend = `${name}2`;
  const group = await TalkingGroup.create(server().address, `Club of ${name}`, [friend], [name]);
  const seq = await group.say(name, 'At six');
  const { page, editor } = person;
  await page.evaluate(`location.hash = '#/conversation/${group.id}'`);
  const rowOf = (at: number) => page.locator(`[data-row=message][data-seq="${at}"]`).last();
  await rowOf(seq).waitFor();
  await backgroundParts(page);
  const place = { conversationId: group.id, seq };
  const stored = async (at = seq) => (await group.as(friend).changes.get({ ...place, seqs: [at] }))[0]?.text;
  const button = (key: 'common.save' | 'common.cancel' | 'messages.copy') =>
    page.getByRole('group', named('messages.editMessage')).getByRole('button', named(key));
  return { person, page, editor, group, friend, seq, place, rowOf, row: rowOf(seq), stored, button };
}

async function focused(wanted: Locator): Promise<void> {
  await wanted.and(wanted.page().locator(':focus')).waitFor();
}

it('edits a message in its row, with suggestions, and leaves the draft and its quote alone', async () => {
  const { person, page, editor, row, stored, button } = await start('ann');
  const field = page.locator('#compose');
  await chooseFromMenu(row, t('messages.quoteReply'));
  await field.fill('A draft');
  await chooseFromMenu(row, t('messages.edit'));
  await focused(row.locator(editor));
  await page.keyboard.type(' :tad');
  await page.getByRole('option', { name: '🎉 :tada:' }).waitFor();
  await page.keyboard.press('Enter');
  await page.keyboard.type(' @an');
  await page.getByRole('option', { name: /ann2/ }).click({ trial: true });
  expect(await violations(person)).toEqual([]);
  await page.keyboard.press('Enter');
  // These keys only end an input method's conversion.
  for (const key of ['Enter', 'Escape']) await editor.dispatchEvent('keydown', { key, isComposing: true });
  expect(await editor.inputValue()).toBe('At six 🎉 @ann2 ');
  await page.keyboard.press('Enter');
  await expect.poll(stored).toBe('At six 🎉 @ann2');
  await focused(field);

  await row.press('Enter');
  await page.getByRole('menuitem', named('messages.edit')).press('Enter');
  await editor.fill('Never mind');
  await button('common.cancel').click();
  await focused(row);
  await row.getByText('At six').waitFor();
  expect(await field.inputValue()).toBe('A draft');
  await page.getByRole('group', named('messages.replyToYourself')).waitFor();
});

it('edits the last reply in a thread, which Esc leaves open', async () => {
  const { page, editor, group, seq, row, rowOf, stored } = await start('ben');
  const reply = await group.say('ben', 'Or sevn', { threadSeq: seq });
  await chooseFromMenu(row, t('threads.answerInThread'));
  await rowOf(reply).waitFor();
  const field = page.locator('#answer');
  await field.press('ArrowUp');
  await rowOf(reply).locator(editor).press('Escape');
  await focused(field);
  await field.press('ArrowUp');
  await editor.fill('Or seven');
  await editor.press('Enter');
  await expect.poll(async () => stored(reply)).toBe('Or seven');
});

it('keeps the typed text when the message is changed elsewhere, and when it is deleted', async () => {
  const { person, page, editor, group, place, seq, button } = await start('cleo');
  // The browser logs the refusal.
  person.nodesFail = true;
  await page.locator('#compose').press('ArrowUp');
  await group.as('cleo').changes.edit({ ...place, text: 'At five' });
  await expect.poll(async () => editor.inputValue()).toBe('At five');
  await editor.fill('At seven');
  await group.as('cleo').changes.edit({ ...place, text: 'At four' });
  await editor.press('Enter');
  const conflict = page.getByRole('alert').filter({ hasText: t('changes.conflict') });
  await conflict.getByRole('button', named('messages.editAgain')).click();
  await focused(editor);
  expect(await editor.inputValue()).toBe('At seven');
  await conflict.waitFor({ state: 'detached' });
  await page.reload();
  await editor.waitFor();
  await group.as('cleo').deleteMessages({ conversationId: group.id, seqs: [seq], forEveryone: true });
  await button('messages.copy').waitFor();
  expect(await editor.inputValue()).toBe('At seven');
});

it('keeps the changed text of an unsent message on leaving, also if the message is sent meanwhile', async () => {
  const { person, page, editor, group, seq, row, stored } = await start('fay');
  const go = async (hash: string) => page.evaluate(`location.hash = '${hash}'`);
  // The editor is loaded while there is a connection.
  await page.locator('#compose').press('ArrowUp');
  await editor.press('Escape');
  person.nodesFail = true;
  await person.context.setOffline(true);
  await page.locator('#compose').fill('Bring fod');
  await page.keyboard.press('Enter');
  await chooseFromMenu(page.locator('[data-pending]'), t('messages.edit'));
  await editor.fill('Bring food');
  const returnAfter = async (meanwhile?: () => Promise<void>) => {
    await go('#/');
    await row.waitFor({ state: 'detached' });
    await meanwhile?.();
    await go(`#/conversation/${group.id}`);
    expect(await editor.inputValue()).toBe('Bring food');
  };
  await returnAfter();
  await returnAfter(async () => {
    await person.context.setOffline(false);
    await expect.poll(async () => stored(seq + 1)).toBe('Bring fod');
  });
  await page
    .locator(`[data-seq="${seq + 1}"]`)
    .locator(editor)
    .press('Enter');
  await expect.poll(async () => stored(seq + 1)).toBe('Bring food');
});

it('goes on below the list when the list drops the message', async () => {
  const { page, editor, group, friend, row, stored } = await start('dan');
  await page.locator('#compose').press('ArrowUp');
  await editor.fill('At seven');
  await editor.press('Home');
  for (let sent = 0; sent < 1_000 && (await row.count()) > 0; sent += 50) {
    await Promise.all(Array.from({ length: 50 }, async (_, i) => group.say(friend, `Line ${sent + i}`)));
    await page.getByText(`Line ${sent + 49}`, { exact: true }).waitFor();
    if (sent > 0) continue;
    // The list follows new messages only once the user has scrolled away from the editor.
    await row.hover();
    await page.mouse.wheel(0, 100_000);
    await expect.poll(async () => (await row.boundingBox())?.y).toBeLessThan(0);
  }
  await row.waitFor({ state: 'detached' });
  await focused(editor);
  await page.keyboard.type('Yes. ');
  await page.keyboard.press('Enter');
  await expect.poll(stored).toBe('Yes. At seven');
});

it('stays in sight while messages arrive', async () => {
  const { page, editor, group, friend, rowOf, stored } = await start('gus');
  await page.locator('#compose').press('ArrowUp');
  await editor.fill('At seven');
  let last = 0;
  for (let i = 0; i < 40; i += 1) last = await group.say(friend, `Line ${i}`);
  await rowOf(last).waitFor();
  expect((await editor.boundingBox())?.y).toBeGreaterThan(50);
  await page.keyboard.press('Enter');
  await expect.poll(stored).toBe('At seven');
});

it('opens at once in a row that waits to be rendered', async () => {
  const { page, editor, group, friend, row, rowOf } = await start('hal');
  let last = 0;
  for (let i = 0; i < 45; i += 1) last = await group.say(friend, `Line ${i}\nand more`);
  await rowOf(last).waitFor();
  await expect
    .poll(async () => (await group.as('hal').getConversation({ conversationId: group.id })).unreadCount)
    .toBe(0);
  await page.evaluate(`location.hash = '#/'`);
  await row.waitFor({ state: 'detached' });
  // A busy page.
  await page.evaluate(`window.requestIdleCallback = () => 0; location.hash = '#/conversation/${group.id}'`);
  await rowOf(last).waitFor();
  expect(await row.count()).toBe(0);
  await page.locator('#compose').press('ArrowUp');
  await focused(row.locator(editor));
});

it("returns with its text if the outbox can't store the edit", async () => {
  const { page, editor, stored } = await start('ida');
  await page.evaluate(`{
    const { getAll } = IDBObjectStore.prototype;
    window.isBroken = true;
    IDBObjectStore.prototype.getAll = function (...all) {
      if (window.isBroken && this.name === 'outbox') throw new DOMException('damaged', 'NotReadableError');
      return getAll.apply(this, all);
    };
    undefined;
  }`);
  await page.locator('#compose').press('ArrowUp');
  await editor.fill('At seven');
  await editor.press('Enter');
  await page.getByText(t('conversation.changeNotSaved')).first().waitFor();
  await focused(editor);
  expect([await editor.inputValue(), await stored()]).toEqual(['At seven', 'At six']);
  await page.evaluate('window.isBroken = false');
  await editor.press('Enter');
  await expect.poll(stored).toBe('At seven');
});

it('is saved with a tap on a phone, where Enter starts a line', async () => {
  const options = { viewport: phone, hasTouch: true, isMobile: true, layout: 'bubbles' };
  const { page, editor, group, friend, row, rowOf, stored, button } = await start('eve', options);
  await rowOf(await group.say(friend, 'A long answer\n'.repeat(14))).waitFor();
  await row.getByText('At six').tap();
  await page.getByRole('menuitem', named('messages.edit')).tap();
  await focused(editor);
  await page.keyboard.press('Enter');
  await page.keyboard.type('sharp');
  // The keyboard opens.
  await page.setViewportSize({ ...phone, height: 420 });
  await expect.poll(async () => (await editor.boundingBox())?.y).toBeGreaterThan(50);
  await editor.tap();
  await button('common.save').tap();
  await expect.poll(stored).toBe('At six\nsharp');
});
