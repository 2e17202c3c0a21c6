import { recipientLine, timelineLines, urgentSummary } from '../../../client-node/urgent-text.js';
import { printable } from '../../../client/display-text/printable.js';
import type {
  UrgentAction,
  UrgentClient,
  UrgentDetails,
  UrgentTimeline,
} from '../../../client/rpc/urgent-client.js';
import type { Message } from '../../../client/types.js';
import { clockTime } from '../../render/dates.js';
import { cut } from '../../render/text.js';
import { ChoicePanel, type Choice } from '../../widgets/choice-panel.js';
import { sentence } from '../../widgets/form.js';
import type { PanelOpener } from '../../widgets/panel.js';

type UrgentPanelOptions = {
  readonly urgent: UrgentClient;
  readonly accountId: string;
  readonly moderates: boolean;
  readonly say: (text: string) => void;
};

/** Offered once a server has said that the user may do them. */
const laterChoices = [
  { key: 'v', label: 'resolve', action: 'resolve' },
  { key: 's', label: 'snooze for 1 hour', action: 'snooze' },
  { key: 'e', label: 'escalate now', action: 'escalate' },
] as const;

/** Shows who has acknowledged an urgent message, and its timeline. Acknowledging and cancelling do not wait for them. */
export function showUrgentPanel(host: PanelOpener, message: Message, options: UrgentPanelOptions): void {
  const { urgent, accountId, moderates, say } = options;
  const isOwn = message.senderId === accountId;
  const isOpen = message.content?.type === 'urgent' && message.content.state === 'open';
  let lines: readonly string[] = ['Loading…'];
  let actions: readonly UrgentAction[] = [];
  const load = async () => {
    try {
      const loaded = await Promise.all([urgent.get(message), urgent.timeline(message)]);
      [lines, actions] = [detailLines(loaded), loaded[0].actions];
    } catch (error) {
      lines = [sentence(error)];
    }
    host.redraw();
  };
  const change = (verb: Exclude<UrgentAction, 'handOver'>) => async () => {
    const { content } = await (verb === 'snooze' ? urgent.snooze(message, 3_600) : urgent[verb](message));
    host.close();
    if (content?.type === 'urgent') say(`Urgent message: ${urgentSummary(content)}.`);
  };
  const choices = (): readonly Choice[] => [
    ...(isOpen && !isOwn ? [{ key: 'a', label: 'acknowledge', run: change('acknowledge') }] : []),
    { key: 'r', label: 'refresh', run: load },
    ...(isOpen && (isOwn || moderates) ? [{ key: 'c', label: 'stop paging', run: change('cancel') }] : []),
    ...laterChoices.flatMap(({ action, ...choice }) =>
      actions.includes(action) ? { ...choice, run: change(action) } : [],
    ),
    // As choices, the lines scroll.
    ...lines.map((label) => ({ key: ' ', label, run: load })),
  ];
  const text = cut(printable(`${message.sender}: ${message.text.replace(/\s+/g, ' ')}`), 400);
  host.show(new ChoicePanel(host, 'Urgent message', text, choices));
  void load();
}

function detailLines([details, timeline]: readonly [UrgentDetails, UrgentTimeline]): readonly string[] {
  const { urgent, nextStepTime, recipients } = details;
  const next = nextStepTime === undefined ? '' : `, next step at ${clockTime(nextStepTime)}`;
  const again = urgent.reopenTime === undefined ? '' : `, pages again at ${clockTime(urgent.reopenTime)}`;
  return [
    `Status: ${urgentSummary(urgent)}${next}${again}`,
    ...recipients.map((one) => recipientLine(one, clockTime)),
    ...timelineLines(timeline, clockTime),
  ];
}
