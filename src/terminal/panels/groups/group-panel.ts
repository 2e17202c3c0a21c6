import type { ChatClient } from '../../../client/chat-client.js';
import type { People } from '../../../client/people.js';
import type { Conversation, Group } from '../../../client/types.js';
import { isEncrypted } from '../../../model/content/encryption.js';
import type { Look } from '../../render/row.js';
import { ChoicePanel } from '../../widgets/choice-panel.js';
import type { PanelOpener } from '../../widgets/panel.js';

// What the panels about one group share.

export type GroupConversation = Conversation & { readonly group: Group };

export type GroupPanelDependencies = {
  readonly client: ChatClient;
  readonly people: People;
  readonly conversation: GroupConversation;
  readonly say: (text: string, tone?: Look['tone']) => void;
};

/** Asks what newcomers may read, unless the group shows them everything or has fixed that for good. */
export function askHistory(
  host: PanelOpener,
  { id, group }: GroupConversation,
  go: (allHistory: boolean) => void,
): void {
  if (group.history === 'all' || isEncrypted(id)) {
    go(false);
    return;
  }
  host.show(
    new ChoicePanel(host, 'Which messages can new members see?', '', [
      { key: 'n', label: 'only new messages', run: () => go(false) },
      { key: 'e', label: 'all the messages you can see', run: () => go(true) },
    ]),
  );
}

/** The usernames in a text, such as `ben, @cat`. */
export function namesIn(text: string): readonly string[] {
  return text
    .split(/[\s,;]+/)
    .map((name) => name.replace(/^@/, ''))
    .filter((name) => name !== '');
}
