import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { CommandLine } from '../testkit/cli/command-line.js';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const ctrlO = '\u000f';

it('answers a drill that the operator has sent', async () => {
  const home = await temporaryFolder();
  const settings = { server_data: join(home, 'data') };
  const { address } = await startServer(settings);
  const config = join(home, 'config.json');
  await writeFile(config, JSON.stringify(settings));
  const drill = async (command: string) =>
    new CommandLine(home, address).run(['admin', 'drill', command, '--config', config]);
  const screen = (await TerminalPerson.join([address], 'ann')).chat();
  await drill('send');
  await screen.answer(['This is a drill', ctrlO], ['acknowledge the drill', 'y']);
  await screen.shows('You acknowledged the drill.');
  expect(screen.raw).toContain('\u0007');
  expect((await drill('report')).out).toMatch(/1 of 1 answered.*ann +\d+ s .*(sending|push: no device)/s);
});
