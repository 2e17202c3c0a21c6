import { printable } from '../../../client/display-text/printable.js';
import { locatedNodes, shownText, standsAlone, withTask } from '../../../client/markup/markup-node.js';
import { parseMarkup } from '../../../client/markup/parse-markup.js';
import type { Outbox } from '../../../client/outbox.js';
import type { Message } from '../../../client/types.js';
import type { OpenConversation } from '../../conversation/open-conversation.js';
import { ChoicePanel } from '../../widgets/choice-panel.js';
import type { PanelHost } from '../../widgets/panel.js';

type Task = { readonly at: number; readonly checked: boolean; readonly label: string };

/** Lets the author tick the tasks of a message. Each tick is an edit. */
export class TasksPanel extends ChoicePanel {
  constructor(host: PanelHost, outbox: Outbox, open: OpenConversation, { conversationId, seq }: Message) {
    super(host, 'Tasks', '', () => {
      const message = open.timeline.getSnapshot().messages.find((one) => one.seq === seq);
      if (!message) return [];
      return tasksOf(message).map(({ at, checked, label }, i) => ({
        key: String(i + 1),
        label,
        run: async () => {
          const text = withTask(message.text, at, !checked);
          await outbox.change({ kind: 'edit', conversationId, seq, text, base: outbox.baseOf(message) });
        },
      }));
    });
  }
}

export function tasksOf({ text }: Message): readonly Task[] {
  if (!/\[[ x]\]/i.test(text)) return [];
  return locatedNodes(parseMarkup(text)).flatMap(({ node }) => {
    if (node.kind !== 'item') return [];
    const task = node.parts.find((part) => part.kind === 'task');
    if (!task) return [];
    const words = node.parts.slice(node.parts.indexOf(task) + 1).filter((part) => !standsAlone(part));
    const label = `${task.text} ${printable(shownText(words).replace(/\s+/g, ' ').trim())}`;
    return { at: task.at, checked: task.checked, label };
  });
}
