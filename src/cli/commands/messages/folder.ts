import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { FolderClient, folderNamed } from '../../../client/folders/folder-client.js';
import { PersonalClient } from '../../../client/rpc/personal-client.js';
import { conversationOf, shownName, whoHelp } from '../../arguments/target.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { namesOf } from '../../output/conversation-names.js';
import { act, examples } from '../../session/command.js';

const nameHelp = "the folder's name";

export function addFolderCommands(program: Command): void {
  const folder = program.command('folder').description('organize your conversations in folders');
  const command = (name: string, description: string, example = '') =>
    folder
      .command(name)
      .description(description)
      .addHelpText('after', examples(`holdfast folder ${name} ${example}`.trim()));

  command('list', 'list your folders and their conversations').action(
    act(async (session) => {
      const { client } = await session.loggedIn();
      const folders = await FolderClient.of(client).list();
      if (folders.length === 0) session.output.note('You have no folders.');
      for (const { id, name, collapsed, conversationIds } of folders) {
        const names = await namesOf(
          client,
          conversationIds.map((conversationId) => ({ conversationId })),
        );
        const line = [`${printable(name)}:`, ...names.toSorted()].join(' ');
        session.output.print(line, { folder_id: id, name, collapsed, conversation_ids: conversationIds });
      }
    }),
  );

  command('create', 'create a folder, unless it already exists', 'Projects')
    .argument('<name>', nameHelp)
    .action(
      act(async (session, [name = '']) => {
        const id = await FolderClient.of((await session.loggedIn()).client).create(name);
        session.output.print(`The folder ${printable(name)} is ready.`, { folder_id: id });
      }),
    );

  command('rename', 'rename a folder', 'Projects Work')
    .argument('<name>', nameHelp)
    .argument('<new-name>', 'the new name')
    .action(
      act(async (session, [old = '', name = '']) => {
        const folders = FolderClient.of((await session.loggedIn()).client);
        const id = await idOf(folders, old);
        await folders.update(id, { name });
        session.output.print('Renamed.', { folder_id: id });
      }),
    );

  command('move', 'move a folder to the end of your list, or before another folder', 'Work --before Friends')
    .argument('<name>', nameHelp)
    .option('--before <name>', 'move it before this folder')
    .action(
      act<{ before?: string }>(async (session, [name = ''], { before }) => {
        const folders = FolderClient.of((await session.loggedIn()).client);
        const id = await idOf(folders, name);
        await folders.update(id, { beforeId: before === undefined ? '' : await idOf(folders, before) });
        session.output.print('Moved.', { folder_id: id });
      }),
    );

  command('delete', 'delete a folder; its conversations stay in your list', 'Work')
    .argument('<name>', nameHelp)
    .action(
      act(async (session, [name = '']) => {
        const folders = FolderClient.of((await session.loggedIn()).client);
        const id = await idOf(folders, name);
        await folders.delete(id);
        session.output.print('Deleted.', { folder_id: id });
      }),
    );

  command('add', 'move a conversation into a folder', "Work '#ops'")
    .argument('<name>', nameHelp)
    .argument('<who>', whoHelp)
    .action(
      act(
        async (session, [name = '', who = '']) => {
          const { client } = await session.loggedIn();
          const folders = FolderClient.of(client);
          const id = await idOf(folders, name);
          const conversationId = await conversationOf(client, who);
          await folders.set(conversationId, id);
          await PersonalClient.of(client).setSection(conversationId, 'main');
          session.output.print('Moved.', { conversation_id: conversationId, folder_id: id });
        },
        ([, who]) => who,
      ),
    );

  command('remove', 'remove a conversation from its folder', "'#ops'")
    .argument('<who>', whoHelp)
    .action(
      act(async (session, [who = '']) => {
        const { client } = await session.loggedIn();
        const conversationId = await conversationOf(client, who);
        await FolderClient.of(client).set(conversationId, '');
        session.output.print('The conversation is no longer in a folder.', {
          conversation_id: conversationId,
          folder_id: null,
        });
      }),
    );
}

async function idOf(folders: FolderClient, name: string): Promise<string> {
  const found = folderNamed(await folders.list(), name);
  if (!found) throw new CliError(exitStatus.refused, `You have no folder named ${shownName(name)}.`);
  return found.id;
}
