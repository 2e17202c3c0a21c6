import { randomUUID } from 'node:crypto';
import { stat } from 'node:fs/promises';
import type { Command } from 'commander';
import { FileOnDisk } from '../../../client-node/file-on-disk.js';
import { unusableFile } from '../../../client-node/unusable-file.js';
import { grpcFiles } from '../../../client/files/grpc-file-transfer.js';
import { EmojiClient, maxEmojiBytes, shortcodeOf, typedEmojiName } from '../../../client/rpc/emoji-client.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { act, examples } from '../../session/command.js';

export function addEmojiCommands(program: Command): void {
  const emoji = program
    .command('emoji')
    .description('add, list and remove custom emoji')
    .addHelpText('after', examples('holdfast emoji add shipit squirrel.gif', 'holdfast emoji list'));

  emoji
    .command('add')
    .argument('<name>', 'up to 64 characters: a-z, 0-9, _, + and -')
    .argument('<file>', 'a PNG, GIF, JPEG or WebP image of up to 1 MB')
    .description('add a custom emoji for everyone to use')
    .addHelpText('after', examples('holdfast emoji add shipit squirrel.gif'))
    .action(
      act(async (session, [typed = '', path = '']) => {
        const name = typedEmojiName(typed);
        const { size } = await stat(path).catch((cause: unknown) => {
          throw unusableFile(path, cause);
        });
        if (size > maxEmojiBytes) throw unusableFile(path, "an emoji can't be larger than 1 MB");
        const { client } = await session.loggedIn();
        const { id } = await grpcFiles(client).upload({
          name: 'emoji',
          content: new FileOnDisk(path, size),
          clientFileId: randomUUID(),
        });
        await EmojiClient.of(client).add(name, id);
        session.output.print(`Added ${shortcodeOf(name)}`, { name, file_id: id, own: true });
      }),
    );

  emoji
    .command('list')
    .description("list the workspace's custom emoji")
    .addHelpText('after', examples('holdfast emoji list'))
    .action(
      act(async (session) => {
        const { client } = await session.loggedIn();
        const all = await EmojiClient.of(client).list();
        for (const { name, fileId, own } of all)
          session.output.print(shortcodeOf(name), { name, file_id: fileId, own });
        if (all.length === 0 && !session.options.json)
          session.output.note('This workspace has no custom emoji.');
      }),
    );

  emoji
    .command('remove')
    .argument('<name>', 'the emoji\'s name, as shown by "emoji list"')
    .description('remove an emoji that you added; admins can remove any emoji')
    .addHelpText('after', examples('holdfast emoji remove shipit'))
    .action(
      act(async (session, [typed = '']) => {
        const name = typedEmojiName(typed);
        const { client } = await session.loggedIn();
        if (!(await EmojiClient.of(client).remove(name)))
          throw new CliError(exitStatus.refused, 'There is no such emoji.');
        session.output.print('Removed.', { name, removed: true });
      }),
    );
}
