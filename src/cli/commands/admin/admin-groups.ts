import type { Command } from 'commander';
import { membersText } from '../../../client/display-text/people-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { findManagedGroup } from '../../../client/lookup/find-managed.js';
import { groupsWithoutPreview } from '../../../client/lookup/groups-without-preview.js';
import type { AdminClient } from '../../../client/rpc/admin-client.js';
import { groupName } from '../../../client/rules/conversation-names.js';
import type { ManagedGroup } from '../../../client/types.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { partOf, withListOptions, type ListOptions } from '../../arguments/list-options.js';
import { collect } from '../../arguments/pages.js';
import { shownName } from '../../arguments/target.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { managedGroupJson } from '../../json/admin-json.js';
import { table } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';
import { confirm } from '../../session/confirmation.js';
import type { CliSession } from '../../session/session.js';
import { anyGroup } from './admin-compliance.js';

type PreviewOptions = { readonly all?: boolean; readonly off?: boolean; readonly yes?: boolean };

type Session = Pick<CliSession, 'options' | 'output'>;

/** Number of channels that a confirmation names. */
const mostNamed = 10;

export function addGroupsCommand(admin: Command): void {
  withListOptions(
    commandsOf(admin)(
      'channels',
      "list all channels, including those you haven't joined",
      'channels',
      "channels 'night shift'",
    ).argument('[text]', 'only list channels with these words in their title or handle', ''),
    1_000,
  ).action(
    administrate<ListOptions>(async ({ admin: calls, session }, [text = ''], options) => {
      const { items, nextPageToken } = await collect(partOf(options), (request) =>
        calls.listGroups({ text, ...request }),
      );
      if (session.options.json) for (const one of items) session.output.print('', managedGroupJson(one));
      else if (items.length > 0) session.output.print(table(items.map(row)), {});
      else if (nextPageToken === '')
        session.output.note(text === '' ? 'There are no channels yet.' : 'No channels found.');
      const words = text === '' ? '' : ` ${shellWord(text)}`;
      session.output.more(`admin channels${words} --limit ${options.limit}`, nextPageToken);
    }),
  );
  commandsOf(admin)(
    'archive-channel',
    'make a channel read-only for everyone, or reopen it',
    "archive-channel '#ops'",
    "archive-channel '#ops' --reopen",
  )
    .argument('<channel>', anyGroup)
    .option('--reopen', 'let members post again')
    .action(
      administrate<{ readonly reopen?: boolean }>(
        async ({ admin: calls, session }, [name = ''], { reopen }) => {
          await calls.archiveGroup(await findManagedGroup(calls, name), !reopen);
          const line = reopen ? `${name} is no longer read-only.` : `${name} is now read-only for everyone.`;
          session.output.print(printable(line), { name, read_only: !reopen });
        },
      ),
    );
  commandsOf(admin)(
    'channel-preview',
    'let people read and search a public channel before joining',
    "channel-preview '#ops'",
    'channel-preview --all',
    "channel-preview '#ops' --off",
  )
    .argument('[channel]', anyGroup)
    .option('--all', 'turn on the preview for all public channels')
    .option('--off', 'require people to join the channel first')
    .option('--yes', 'skip the confirmation')
    .action(
      administrate<PreviewOptions>(async ({ admin: calls, session }, [name], { all = false, off, yes }) => {
        if (all === (name !== undefined) || (all && off))
          throw new CliError(exitStatus.usage, 'specify a channel, or use --all to turn on all previews');
        if (name === undefined) return previewAll(calls, session, yes);
        const group = await findManagedGroup(calls, name);
        if (!off) await confirmPreview(session, name, yes);
        await calls.setGroupPreview(group, !off);
        printPreview(session, name, !off);
      }),
    );
  commandsOf(admin)(
    'channel-owner',
    'assign an owner to a channel that has no active owner',
    "channel-owner '#ops' ben",
  )
    .argument('<channel>', anyGroup)
    .argument('<username>', 'the new owner, who must be a member if the channel is private')
    .action(
      administrate(async ({ admin: calls, session }, [name = '', username = '']) => {
        await calls.assignGroupOwner(await findManagedGroup(calls, name), username);
        session.output.print(printable(`${username} is now an owner of ${name}.`), { name, username });
      }),
    );
}

/** Changes exactly the channels that the confirmation has counted. */
async function previewAll(calls: AdminClient, session: Session, yes: boolean | undefined): Promise<void> {
  const groups = await groupsWithoutPreview(calls);
  if (groups.length === 0) {
    session.output.note('All public channels can already be read before joining.');
    return;
  }
  const names = groups.slice(0, mostNamed).map(groupName).join(', ');
  const more = groups.length > mostNamed ? ` and ${groups.length - mostNamed} more` : '';
  await confirmPreview(session, names + more, yes);
  for (const group of groups) {
    await calls.setGroupPreview({ conversationId: group.id }, true);
    printPreview(session, groupName(group), true);
  }
}

async function confirmPreview(session: Session, names: string, yes: boolean | undefined): Promise<void> {
  const effect = printable(
    `Everyone except guests, bots and banned people will be able to read and search ${names} without joining. This includes all earlier messages and files that a new member would see`,
  );
  await confirm(session, { question: `${effect}. Continue?`, effect, yes });
}

function printPreview({ output }: Session, name: string, preview: boolean): void {
  const line = preview ? `${name} can be read before joining.` : `${name} can be read only after joining.`;
  output.print(printable(line), { name, preview });
}

function row(group: ManagedGroup): readonly string[] {
  const { id, memberCount, retentionDays, held } = group;
  const kept = retentionDays === 0 ? '' : `keeps messages ${retentionDays} days`;
  const notes = [
    kept,
    held ? 'held' : '',
    group.readOnly ? 'read-only' : '',
    group.orphaned ? 'no active owner' : '',
    group.open && !group.preview ? 'no preview' : '',
  ]
    .filter(Boolean)
    .join(', ');
  return [shownName(groupName(group)), `id:${id}`, membersText(memberCount), notes];
}
