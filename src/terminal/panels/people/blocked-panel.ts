import type { ChatClient } from '../../../client/chat-client.js';
import { printable } from '../../../client/display-text/printable.js';
import { textOfPattern } from '../../../client/input/wildcard.js';
import type { People } from '../../../client/people.js';
import { allPages } from '../../../client/rpc/all-pages.js';
import { BlockClient } from '../../../client/rpc/block-client.js';
import type { BlockedPerson } from '../../../client/types.js';
import type { Look } from '../../render/row.js';
import { ChoicePanel } from '../../widgets/choice-panel.js';
import type { PanelHost, PanelOpener } from '../../widgets/panel.js';
import { SearchPanel } from '../../widgets/search-panel.js';
import { isFoundBy } from './people-panel.js';

export type BlockDependencies = {
  readonly client: ChatClient;
  readonly people: People;
  readonly say: (text: string, tone?: Look['tone']) => void;
};

/** Asks before somebody is blocked. */
export function askBlock(
  host: PanelOpener,
  { client, people, say }: BlockDependencies,
  username: string,
): void {
  const name = printable(people.fullName(username));
  const run = async () => {
    await BlockClient.of(client).block(username);
    host.close();
    say(`${name} is blocked.`);
  };
  const text =
    "You won't get their direct messages, invitations or mentions. In channels, their messages are collapsed. They won't be told that you blocked them.";
  host.show(
    new ChoicePanel(host, `Block ${name}?`, text, [
      { key: 'n', label: 'cancel', run: () => host.back() },
      { key: 'y', label: 'block', run },
    ]),
  );
}

export async function unblock({ client, people, say }: BlockDependencies, username: string): Promise<void> {
  await BlockClient.of(client).unblock(username);
  say(`${printable(people.fullName(username))} is no longer blocked.`);
}

/** Lists whom the person blocks, and lets them in again. */
export class BlockedPanel extends SearchPanel<BlockedPerson> {
  constructor(host: PanelHost, parts: BlockDependencies) {
    const { client, people } = parts;
    const finds = ({ accountId, username }: BlockedPerson, text: string) =>
      isFoundBy(text, { username, displayName: people.of(accountId)?.displayName });
    super(host, {
      title: 'Blocked people',
      hints: [
        ['↑↓', 'choose'],
        ['Enter', 'unblock'],
        ['Esc', 'back'],
      ],
      label: 'Name',
      nothing: 'No blocked people found.',
      load: async ({ pattern }, options) => {
        // There are 1,000 at most.
        const all = await allPages((page) =>
          people.with(BlockClient.of(client).list(page, options), ({ accountId }) => [accountId]),
        );
        const text = textOfPattern(pattern) || pattern;
        return { items: all.filter((person) => finds(person, text)), nextPageToken: '' };
      },
      nameOf: ({ username }) => username,
      matches: finds,
      textOf: ({ username }) => people.fullName(username),
      choose: async ({ username }) => {
        await unblock(parts, username);
        host.close();
      },
    });
  }
}
