import type { ReactNode } from 'react';
import type { IncidentEntry } from '../../../src/client/incidents/incident-client.js';
import { t } from '../i18n/translate.js';
import { urgentOf } from '../model/messages/use-urgent.js';
import { usePeople } from '../session/session-context.js';
import { CheckIcon, ClockIcon, CloseIcon, WarningIcon } from '../ui/icons/icons.js';
import { clockTime } from '../ui/time/times.js';
import styles from './dialogs.module.css';

type Page = Extract<IncidentEntry, { readonly type: 'page' }>;

const signs = { answered: CheckIcon, ringing: ClockIcon, nobody: WarningIcon, missed: CloseIcon };
const unanswered = {
  ringing: 'alerts.paging',
  nobody: 'incidents.unreachable',
  missed: 'urgent.state.open',
} as const;

/** Everyone whom these pages have addressed, with the response to their latest one. */
export function Responders({ pages }: { readonly pages: readonly Page[] }): ReactNode {
  const { nameOf } = usePeople();
  const latest = new Map(
    pages.flatMap(({ message, responders }) =>
      responders.map(({ username, acknowledgeTime }) => [username, { message, acknowledgeTime }] as const),
    ),
  );
  return (
    <ul className={styles.responders}>
      {[...latest].map(([username, { message, acknowledgeTime: time }]) => {
        const urgent = urgentOf(message);
        const waiting = urgent?.reachedNobody ? 'nobody' : urgent?.state === 'open' ? 'ringing' : 'missed';
        const state = time === undefined ? waiting : 'answered';
        const Icon = signs[state];
        return (
          <li key={username} data-state={state}>
            <Icon size={16} />
            <bdi>{nameOf(username) || t('common.deletedAccount')}</bdi>{' '}
            <span>
              {time === undefined
                ? t(unanswered[waiting])
                : `${t('urgent.state.acknowledged')} · ${clockTime(time)}`}
            </span>
          </li>
        );
      })}
    </ul>
  );
}
