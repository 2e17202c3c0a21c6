import { randomUUID } from 'node:crypto';
import type { Page } from 'playwright-core';
import { eventually } from '../../../harness/deadline.js';
import { connect, withToken } from '../client/api-client.js';
import { untilAvailable } from '../client/until-available.js';
import type { TestBrowser } from './browser.js';
import { offlineCopy } from './on-device.js';
import { createLogin, storeLogin } from './stored-login.js';
import { named, pattern, regex, t } from './texts.js';

const runbook = [
  '**When the database is down**',
  ...[1, 2, 3, 4, 5, 6].map((step) => `${step}. Check replica ${step}, and note its revision.`),
  '```\nsystemctl restart database\n```',
  'Then call the owner.',
].join('\n');

/** Ben has written in the group Operations, which has a pinned runbook. Ann has not opened the page yet. */
export async function prepare(
  browser: TestBrowser,
  server: { readonly address: string; readonly webAddress: string },
  later: number,
  keepsPage = false,
) {
  const client = connect(server.address);
  const login = await createLogin(server.webAddress, 'ann');
  const ben = withToken((await createLogin(server.webAddress, 'ben')).token.text);
  const group = async (title: string) => {
    const { conversation } = await untilAvailable(() =>
      client.conversations.createGroup({ title, usernames: ['ann'] }, ben),
    );
    const conversationId = conversation?.id ?? '';
    const target = { case: 'conversationId' as const, value: conversationId };
    const say = async (text: string) => {
      const request = { target, text, clientMessageId: randomUUID() };
      const { message } = await untilAvailable(() => client.messages.sendMessage(request, ben));
      return { conversationId, seq: message?.seq ?? 0n };
    };
    return { conversationId, target, say };
  };
  const operations = await group('Operations');
  const pinned = await operations.say(runbook);
  const old = await operations.say('an old checklist');
  await untilAvailable(() => client.messages.pinMessage(pinned, ben));
  for (let i = 1; i <= later; i += 1) await operations.say(`update ${i}.`);
  const ann = await browser.person({ keepsPage, keepsCopy: true });
  ann.nodesFail = true;
  await ann.page.addInitScript(storeLogin(login));
  const open = async () => {
    await ann.page.goto(server.webAddress);
    await ann.loggedInAs('ann');
  };
  return { client, ann, asAnn: withToken(login.token.text), ben, group, operations, pinned, old, open };
}

export async function copied(
  page: Page,
  has: readonly string[],
  lacks: readonly string[] = [],
): Promise<void> {
  await eventually(
    `the copy has ${has.join()} and lacks ${lacks.join()}`,
    async () => {
      const copy = await offlineCopy(page);
      return has.every((text) => copy.includes(text)) && !lacks.some((text) => copy.includes(text));
    },
    90_000,
  );
}

export async function openOperations(page: Page): Promise<void> {
  await page
    .getByRole('navigation', named('list.conversations'))
    .getByRole('link', { name: /Operations/ })
    .click();
}

export async function readsCopy(page: Page, text: string): Promise<void> {
  await page
    .getByRole('list', named('conversation.messagesIn', { name: 'Operations' }))
    .getByText(text)
    .waitFor();
  await page
    .getByRole('note')
    .getByText(pattern('messages.savedCopyFrom', { time: /.*\d\d:\d\d.*/ }))
    .waitFor();
  await page
    .getByRole('button', {
      name: regex`^(${t('messages.pinnedMessage')}|${pattern('messages.pinnedPlace')})`,
    })
    .click();
  await page.getByRole('dialog').locator('pre').getByText('systemctl restart database').waitFor();
  await page.getByRole('dialog').getByText('Then call the owner.').waitFor();
}
