import { isBot } from '../../../src/client/display-text/people-text.js';
import type { Message } from '../../../src/client/types.js';
import { IncidentClient, type IncidentMark } from '../../../src/client/incidents/incident-client.js';
import { t } from '../i18n/translate.js';
import { urgentOf } from '../model/messages/use-urgent.js';
import { useSession } from '../session/session-context.js';
import { attempt } from '../ui/feedback/attempt.js';
import { FollowUpIcon, IncidentIcon, TimelineIcon } from '../ui/icons/icons.js';
import type { MenuItem } from '../ui/menus/menu.js';
import { openIncident, useMarks } from './marks.js';
import { openIncidentDialog } from './open-dialog.js';

/** False if the message doesn't offer the action. */
type IncidentItems = Readonly<Record<'declare' | IncidentMark, MenuItem | false>>;

/** The menu items that connect a message with an incident. */
export function useIncidentItems(message: Message): IncidentItems {
  const { client } = useSession().session;
  const marks = useMarks(message);
  const isUrgent = urgentOf(message) !== undefined;
  const isPage = isUrgent && marks !== undefined && !isBot(message.sender);
  const toggle = (mark: IncidentMark, remove: boolean): void => {
    const marked = IncidentClient.of(client).mark(message.conversationId, message.seq, mark, { remove });
    void attempt(marked.then(async () => openIncident.getSnapshot()?.reload()));
  };
  return {
    declare: isUrgent &&
      !isPage && {
        label: t('incidents.askToDeclare'),
        icon: <IncidentIcon size={18} />,
        opens: true,
        onSelect: () => openIncidentDialog({ kind: 'declare', alert: message }),
      },
    // Updates and pages are always in the timeline.
    timeline: marks !== undefined &&
      (marks.inTimeline === true || (!marks.update && !isPage)) && {
        key: 'timeline',
        label: t(marks.inTimeline ? 'incidents.removeFromTimeline' : 'incidents.addToTimeline'),
        icon: <TimelineIcon size={18} />,
        onSelect: () => toggle('timeline', marks.inTimeline === true),
      },
    followUp: marks !== undefined && {
      label: t(marks.followUp ? 'incidents.unmarkFollowUp' : 'incidents.markFollowUp'),
      icon: <FollowUpIcon size={18} />,
      onSelect: () => toggle('followUp', marks.followUp === true),
    },
  };
}
