import { Code } from '@connectrpc/connect';
import { expect, it } from 'vitest';
import { backgroundParts } from '../testkit/browser/background-parts.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { named, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { buttonBot } from '../testkit/client/button-bot.js';
import { clientOf, password } from '../testkit/client/chat-user.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use({ intercepts: true });
const server = shared(async () => startServer());

async function start(name: string) {
  const { address, webAddress } = server();
  const person = await browser.person();
  const { page } = person;
  await person.signUp(webAddress, name);
  const anonymous = clientOf([address]);
  const { saved } = await anonymous.signUp({ username: `${name}s_boss`, password, deviceName: 'test' });
  const owner = anonymous.as(saved.token);
  const made = await buttonBot(
    owner,
    [
      { id: 'yes', label: 'Approve', style: 'primary' },
      {
        id: 'no',
        label: 'Reject',
        style: 'danger',
        confirm: { title: 'Reject it?', text: 'This is final.' },
      },
      { id: 'later', label: '<b>Later</b>', rowId: 'more' },
      { id: 'log', label: 'Build log', url: new URL('/', page.url()).href, rowId: 'more' },
    ],
    [name],
  );
  await page.evaluate(`location.hash = '#/conversation/${made.conversationId}'`);
  await backgroundParts(page);
  const button = (label: string) => page.getByRole('button', { name: label, exact: true });
  return { ...made, owner, person, page, button, field: page.locator('#compose') };
}

it('tells the bot of each press once, and follows its edits', async () => {
  const { person, page, button, bot, conversationId, seq, presses } = await start('ann');
  person.nodesFail = true;
  const outcome = { code: Code.FailedPrecondition, reason: 'NOT_NOW', message: 'Not now.' };
  await person.intercept('PressButton', { once: true, atResponse: true, outcome });
  await button('Approve').press('Enter');
  await page.getByText('Not now.').first().waitFor();
  await page.keyboard.press('Enter');
  await page.getByText(t('messages.bot.pressed', { label: 'Approve' })).waitFor();
  await button('<b>Later</b>').dblclick();
  await page.getByText(t('messages.bot.pressed', { label: '<b>Later</b>' })).waitFor();
  await page.getByRole('link', { name: 'Build log' }).click();
  await page.getByText(t('messages.bot.pressed', { label: 'Build log' })).waitFor();
  const question = page.getByRole('dialog', { name: 'Reject it?' });
  await button('Reject').click();
  await question.getByText('This is final.').waitFor();
  await question.getByRole('button', named('common.cancel')).click();
  expect(await presses()).toEqual(['ann yes', 'ann later', 'ann log']);
  await question.waitFor({ state: 'detached' });
  await button('Reject').click();
  await question.getByRole('button', { name: 'Reject', exact: true }).click();
  await page.getByText(t('messages.bot.pressed', { label: 'Reject' })).waitFor();
  expect((await presses()).slice(3)).toEqual(['ann no']);

  await bot.changes.edit({ conversationId, seq, text: 'Shipped', content: { type: 'buttons', buttons: [] } });
  await button('Approve').waitFor({ state: 'detached' });
});

it('suggests commands, and shows ephemeral replies, also to those who may not write', async () => {
  const { person, page, button, field, owner, interactions, conversationId, presses } = await start('ben');
  await button('Approve').click();
  await page.getByText(t('messages.bot.pressed', { label: 'Approve' })).waitFor();
  const accountId = (await interactions.listPresses())[0]?.accountId ?? '';
  const buttons = [{ id: 'sure', label: 'Go ahead' }];
  await interactions.postEphemeral({ conversationId, accountId, text: 'Sure?', buttons, clientReplyId: 'r' });
  const reply = page.getByRole('group', named('messages.bot.onlyYou'));
  await reply.getByText('Sure?').waitFor();
  await field.fill('/de');
  await page.getByRole('option', { name: '/deploy Ships a version' }).waitFor();
  expect(await violations(person)).toEqual([]);
  await field.press('ArrowLeft');
  await field.press('Tab');
  expect(await field.inputValue()).toBe('/deploy ');

  await owner.groups.update({ conversationId, posting: 'moderators' });
  await field.waitFor({ state: 'detached' });
  await button('Go ahead').click();
  await expect.poll(presses).toEqual(['ben yes', 'ben sure']);
  await reply.getByRole('button', named('calls.close')).click();
  await reply.waitFor({ state: 'detached' });
});
