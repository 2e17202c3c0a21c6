import { mentionedByAll } from '../../client/rules/group-rights.js';
import { mentionOfAll, mentionedIn, online } from '../../client/rules/text-validation.js';
import { ChoicePanel } from '../widgets/choice-panel.js';
import type { PanelOpener } from '../widgets/panel.js';
import type { OpenConversation } from './open-conversation.js';

/** Members of a group in which `@all` and `@here` call without a question. */
const few = 10;

/** Runs `send` at once, or after a question if what is written calls many people, or nobody knows yet how many. */
export function askBeforeMentioningAll(
  host: PanelOpener,
  open: OpenConversation,
  send: () => void,
  text = open.editor.text,
): void {
  const { group, mayBeGroup, title } = open;
  const names = mentionedIn(text);
  const word = mentionOfAll(names);
  const isAll = word !== undefined;
  const isMany = group ? mentionedByAll(group) > few : mayBeGroup;
  if (!isMany || (!isAll && !names.includes(online))) {
    send();
    return;
  }
  const members = group ? `${mentionedByAll(group)} members` : 'members';
  const whom = isAll ? `${word} notifies all` : '@here notifies everyone who is online among the';
  const question = isAll ? 'Notify everyone?' : 'Notify everyone who is online?';
  const yes = () => {
    host.close();
    send();
  };
  host.show(
    new ChoicePanel(host, question, `${whom} ${members} of ${title}.`, [
      { key: 'n', label: 'keep editing', run: () => host.back() },
      { key: 'y', label: 'send', run: yes },
    ]),
  );
}
