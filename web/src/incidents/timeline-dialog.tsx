import type { ReactNode } from 'react';
import { IncidentClient, type IncidentEntry } from '../../../src/client/incidents/incident-client.js';
import { changeTexts, incidentMessages } from '../../../src/client/incidents/texts.js';
import type { People } from '../../../src/client/people.js';
import type { Message } from '../../../src/client/types.js';
import { t } from '../i18n/translate.js';
import { usePeople, useSession } from '../session/session-context.js';
import { IconButton } from '../ui/controls/icon-button.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import * as icons from '../ui/icons/icons.js';
import { Dialog } from '../ui/layout/dialog.js';
import { isolated } from '../ui/text/bidi-isolate.js';
import { clockTime, dayName, isSameDay } from '../ui/time/times.js';
import { Timestamp } from '../ui/time/timestamp.js';
import styles from './dialogs.module.css';
import { alertTitle, linkTo, wordsOf } from './incident-text.js';
import { closeIncidentDialog } from './open-dialog.js';
import { Responders } from './responders.js';
import type { IncidentState } from './use-incident.js';
import { useMinute } from '../ui/time/use-minute.js';

type TimelineDialogProps = IncidentState & { readonly problem: string; readonly reload: () => Promise<void> };

type Wording = {
  readonly Icon: typeof icons.AlertIcon;
  readonly kind: string;
  readonly text: string;
  readonly note?: ReactNode;
};

/** What has happened, oldest first, and then the follow-ups. */
export function TimelineDialog({ incident, entries, problem, reload }: TimelineDialogProps): ReactNode {
  const incidents = IncidentClient.of(useSession().session.client);
  const { nameOf } = usePeople();
  const now = useMinute();
  const action = useAction();
  const events = entries.filter((one) => one.type !== 'message' || one.update || one.inTimeline);
  const followUps = entries.flatMap((one) => (one.type === 'message' && one.followUp ? [one.message] : []));
  const detach = async ({ conversationId, seq }: Message): Promise<void> => {
    await incidents.attach(incident.conversationId, { conversationId, seq }, { remove: true });
    await reload();
  };
  return (
    <Dialog isWide title={t('incidents.actions.timeline')} onClose={closeIncidentDialog}>
      {(action.problem || problem) !== '' && <Notice look="bad">{action.problem || problem}</Notice>}
      <ol className={styles.timeline}>
        {events.map((entry, at) => {
          const { Icon, kind, text, note } = wordingOf(entry, nameOf);
          const message = entry.type === 'change' ? undefined : entry.message;
          const by = message ? (message.senderDeleted ? '' : message.sender) : entry.by;
          const isNewDay = !isSameDay(events[at - 1]?.time ?? now, entry.time);
          return (
            <li key={at}>
              {isNewDay && <p className={styles.day}>{dayName(entry.time, now)}</p>}
              <Timestamp time={entry.time} text={clockTime(entry.time)} />
              <span className={styles.sign}>
                <Icon size={16} />
              </span>
              <div className={styles.entry}>
                <p className={styles.kind}>
                  <strong>{kind}</strong> · <bdi>{by === '' ? t('common.deletedAccount') : nameOf(by)}</bdi>
                </p>
                {message ? <MessageLink message={message}>{text}</MessageLink> : <p>{text}</p>}
                {note}
              </div>
              {entry.type === 'alert' && message && incident.joined && (
                <IconButton
                  label={t('incidents.detach')}
                  disabled={action.busy}
                  onClick={() => void action.run(async () => detach(message))}
                >
                  <icons.DetachIcon size={16} />
                </IconButton>
              )}
            </li>
          );
        })}
      </ol>
      {followUps.length > 0 && (
        <div>
          <h3 className={styles.heading}>{incidentMessages.t('incidentClient.review.followUps')}</h3>
          <ul className={styles.followUps}>
            {followUps.map((message) => (
              <li key={message.seq}>
                <icons.FollowUpIcon size={16} />
                <MessageLink message={message}>{wordsOf(message, nameOf)}</MessageLink>
              </li>
            ))}
          </ul>
        </div>
      )}
    </Dialog>
  );
}

function MessageLink({
  message,
  children,
}: {
  readonly message: Message;
  readonly children: string;
}): ReactNode {
  return (
    <a className={styles.link} href={linkTo(message)} onClick={closeIncidentDialog}>
      <bdi>{children}</bdi>
      <icons.NextIcon size={16} />
    </a>
  );
}

function wordingOf(entry: IncidentEntry, nameOf: People['nameOf']): Wording {
  const name = (username: string): string => isolated(nameOf(username) || t('common.deletedAccount'));
  const dotted = (...parts: readonly (string | false | undefined)[]): string =>
    parts.filter(Boolean).join(' · ');
  switch (entry.type) {
    case 'change': {
      const { declared, status, lead } = entry;
      return {
        Icon: declared ? icons.IncidentIcon : status === 'resolved' ? icons.DoubleCheckIcon : icons.EditIcon,
        kind: declared ? incidentMessages.t('incidentClient.entry.declared') : t('incidents.changed'),
        text: dotted(...changeTexts({ ...entry, lead: lead === undefined ? '' : name(lead) })),
      };
    }
    case 'alert': {
      const { message, acknowledgeTime, acknowledgedBy, resolveTime, deleted } = entry;
      const acknowledged =
        acknowledgedBy === ''
          ? t('urgent.state.acknowledged')
          : t('urgent.endedBy.acknowledged', { name: name(acknowledgedBy) });
      const note = dotted(
        acknowledgeTime !== undefined && `${acknowledged} (${clockTime(acknowledgeTime)})`,
        resolveTime === undefined
          ? t('alerts.unresolved')
          : `${t('urgent.state.resolved')} (${clockTime(resolveTime)})`,
      );
      return {
        Icon: icons.AlertIcon,
        kind: t('alerts.alert'),
        text: message
          ? alertTitle(message, nameOf)
          : incidentMessages.t(`incidentClient.entry.${deleted ? 'deletedAlert' : 'hiddenAlert'}`),
        note: !deleted && <p className={styles.kind}>{note}</p>,
      };
    }
    case 'page':
      return {
        Icon: icons.OnCallIcon,
        kind: t('incidents.page'),
        text: wordsOf(entry.message, nameOf),
        note: <Responders pages={[entry]} />,
      };
    default:
      return {
        Icon: entry.update ? icons.UpdateIcon : icons.MessageIcon,
        kind: t(entry.update ? 'incidents.update' : 'incidents.message'),
        text: wordsOf(entry.message, nameOf),
      };
  }
}
