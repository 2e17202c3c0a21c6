import { readFile } from 'node:fs/promises';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { printable } from '../../src/client/display-text/printable.js';
import { writers } from '../../src/client/transcript/formats.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { named } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, login } from '../testkit/client/api-client.js';
import { startServer } from '../testkit/server/running-server.js';

const browser = TestBrowser.use();

it('saves the last day with earlier texts', async () => {
  const { address, webAddress } = await startServer();
  const [client, person] = [connect(address), await browser.person()];
  const { page } = person;
  await person.signUp(webAddress, 'ann');
  const ann = await login(client, 'ann');
  const { conversation } = await client.conversations.createGroup({ title: 'Crew' }, ann);
  const conversationId = conversation?.id ?? '';
  const target = { case: 'conversationId' as const, value: conversationId };
  const { message } = await client.messages.sendMessage(
    { target, text: 'Disk full', clientMessageId: 'a' },
    ann,
  );
  await client.messages.editMessage(
    { conversationId, seq: message?.seq ?? 0n, text: 'Disk fine', clientEditId: 'e' },
    ann,
  );
  await page.evaluate(`location.hash = '#/conversation/${conversationId}'`);
  await page.getByRole('link', named('app.details')).click();
  await page.getByRole('button', named('transcript.title')).click();
  const save = page.getByRole('dialog', named('transcript.title')).getByRole('button', named('common.save'));
  await save.waitFor();
  expect(await violations(person)).toEqual([]);
  const [download] = await Promise.all([page.waitForEvent('download'), save.click()]);
  expect(await readFile(await download.path(), 'utf8')).toMatch(
    /Disk fine.*Earlier text.*Disk full.*End of the transcript/s,
  );
});

it('no text becomes an element of the HTML file', async () => {
  const person = await browser.person();
  const { page } = person;
  const pieces = fc.constantFrom(
    '</title>',
    '</bdi>',
    '</blockquote>',
    '<article>',
    '<script>',
    '<!--',
    '&lt;',
    '"',
    '\n',
    '\r',
    '\0',
  );
  const elements = async (text: string) => {
    const entry = { heading: { label: 'From', value: text }, fields: [{ label: '', text }] };
    await page.setContent(writers.html.begin(entry) + writers.html.entry(entry) + writers.html.end('End'));
    expect(await page.locator('article blockquote').textContent()).toBe(printable(text, true));
    return page.locator('*').count();
  };
  const expected = await elements('x');
  expect(await violations(person)).toEqual([]);
  for (const parts of fc.sample(fc.array(pieces, { minLength: 1 }), { seed: 1, numRuns: 25 })) {
    expect(await elements(parts.join(''))).toBe(expected);
  }
});
