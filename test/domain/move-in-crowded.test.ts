import { expect, it } from 'vitest';
import { folderOf, move } from '../testkit/data/imports.js';
import { startService } from '../testkit/domain/admin.js';

it('refuses a channel with more members than a group can have, also in a dry run', async () => {
  const { chat } = (await startService()).first;
  const members = Array.from({ length: 50_001 }, (_, i) => `U${i}`);
  const path = await folderOf({
    'users.json': '[]',
    'channels.json': JSON.stringify([{ id: 'C1', name: 'deck', members }]),
  });
  for (const dryRun of [true, false])
    await expect(move(chat, path, { dryRun })).rejects.toThrow('deck has more than 50,000 members');
});
