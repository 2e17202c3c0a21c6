import type { ReactNode } from 'react';
import type { IncidentEntry } from '../../../src/model/content/incidents.js';
import { t } from '../i18n/translate.js';
import { urgentOf } from '../model/messages/use-urgent.js';
import { usePeople } from '../session/session-context.js';
import { CheckIcon, ClockIcon, CloseIcon } from '../ui/icons/icons.js';
import { clockTime } from '../ui/time/times.js';
import styles from './dialogs.module.css';

type Page = Extract<IncidentEntry, { readonly type: 'page' }>;

/** Everyone whom these pages have addressed, with the response to their latest one. */
export function Responders({ pages }: { readonly pages: readonly Page[] }): ReactNode {
  const { nameOf } = usePeople();
  const latest = new Map(
    pages.flatMap(({ message, responders }) =>
      responders.map(({ username, acknowledgeTime: time }) => {
        const isRinging = urgentOf(message)?.state === 'open';
        return [username, { time, isRinging }] as const;
      }),
    ),
  );
  return (
    <ul className={styles.responders}>
      {[...latest].map(([username, { time, isRinging }]) => {
        const Icon = time !== undefined ? CheckIcon : isRinging ? ClockIcon : CloseIcon;
        return (
          <li key={username} data-answered={time === undefined ? undefined : ''}>
            <Icon size={16} />
            <bdi>{nameOf(username) || t('common.deletedAccount')}</bdi>{' '}
            <span>
              {time === undefined
                ? t(isRinging ? 'alerts.paging' : 'urgent.state.open')
                : `${t('urgent.state.acknowledged')} · ${clockTime(time)}`}
            </span>
          </li>
        );
      })}
    </ul>
  );
}
