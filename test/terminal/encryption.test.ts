import { expect, it } from 'vitest';
import { EncryptingDevice } from '../testkit/client/encrypting-device.js';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { startServer } from '../testkit/server/running-server.js';

const [menu, details] = ['\u000f', '\u0007'];

it('sets up encryption, writes in an encrypted channel, decides about changed keys, and approves a device', async () => {
  const { address } = await startServer();
  const ben = await EncryptingDevice.setUp([address], 'ben');
  const ann = await TerminalPerson.join([address], 'ann');
  const screen = ann.chat();
  await screen.answer(
    ['quit', menu],
    ['encryption', 'x'],
    ['set up encryption', 's'],
    ['Your recovery key', 's'],
  );
  await screen.answer(
    ['quit', menu],
    ['channels', 'g'],
    ['new encrypted channel', 'x'],
    ['only new messages', 'n'],
  );
  await screen.answer(['Title', 'Breach\rben\rbreach\r'], ['encrypted, to 🔒 #breach', 'The key is rotated']);
  await screen.answer(['The key is rotated', '\u0013'], ["Scheduled messages aren't available", '\r']);
  const { id } = await ben.client.getConversation({ handle: 'breach' });
  await expect.poll(async () => ben.read(id), { timeout: 20_000 }).toEqual(['The key is rotated']);
  await screen.answer(['encrypted, to', '\u0012'], ['Search this encrypted conversation only', 'rotated']);
  await screen.answer(['The key is rotated', '\u001b']);
  await screen.showsNot('Search this encrypted');

  ben.recoveryKey = await ben.encryption.reset();
  await (await ben.recoverElsewhere()).say(id, 'It was me');
  await screen.answer(['sender not trusted', 'Held back'], ['Held back', '\r']);
  await screen.answer(['ben: their keys have changed', '1'], ['send without ben', 'v']);
  await screen.shows((await ben.encryption.person('ann')).safetyNumber.slice(0, 23));
  await screen.answer(['the numbers match', 'y'], ['send your message', 's']);
  await expect.poll(async () => ben.read(id), { timeout: 20_000 }).toContain('Held back');
  await screen.showsNot('sender not trusted');
  await screen.answer(
    ['encrypted, to', details],
    ['who can read', 'x'],
    ['ben: can read your messages; verified', '\u001b'],
  );

  const phone = await (await EncryptingDevice.open({ ...ann.saved, servers: [address] })).signInElsewhere();
  const approved = phone.encryption.requestApproval(async (emoji) => {
    await screen.shows(...emoji.map(({ name }) => name));
    screen.type('y');
    return true;
  });
  await screen.shows('encrypted, to');
  screen.type(menu);
  await expect
    .poll(async () => (await phone.encryption.status()).devices.some((one) => one.requestTime), {
      timeout: 20_000,
    })
    .toBe(true);
  await screen.answer(['encryption', 'x'], ['waiting for approval', 'a']);
  await approved;
  expect(await phone.read(id)).toEqual(['The key is rotated', 'It was me', 'Held back']);

  await screen.answer(
    ['Approved', '\u000e'],
    ['Find people', 'ben\r'],
    ['─ to ben', details],
    ['encrypted direct', 'x'],
  );
  await screen.shows('encrypted, to 🔒 ben');
});
