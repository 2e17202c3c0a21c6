import {
  firstAcknowledgement,
  urgentTag,
  type UrgentAlert,
} from '../../../../src/client/rpc/urgent-client.js';
import { t } from '../../i18n/translate.js';
import { urgentLook } from '../../model/messages/urgent-badge.js';
import { urgentOf } from '../../model/messages/use-urgent.js';
import { useChat, usePeople } from '../../session/session-context.js';
import { dateAndTime } from '../../ui/time/long-times.js';
import { channelOf, dotted, linkTo, spanText } from './alert-text.js';
import styles from './alerts.module.css';
import { AlertTitle } from './alert-title.js';

export function HistoryTable({ alerts }: { readonly alerts: readonly UrgentAlert[] }) {
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <th scope="col">{t('alerts.alert')}</th>
          <th scope="col">{t('alerts.acknowledgedAfter')}</th>
          <th scope="col">{t('alerts.resolvedAfter')}</th>
        </tr>
      </thead>
      <tbody>
        {alerts.map((alert) => (
          <HistoryRow key={urgentTag(alert.message)} alert={alert} />
        ))}
      </tbody>
    </table>
  );
}

function HistoryRow({ alert }: { readonly alert: UrgentAlert }) {
  const { message, secondsToAcknowledge, secondsToResolve } = alert;
  const { nameOf } = usePeople();
  const channel = channelOf(message, useChat().conversations);
  const urgent = urgentOf(message);
  if (!urgent) return null;
  const cell = (label: string, seconds: number | undefined, by: string | undefined, otherwise: string) => (
    <td>
      {seconds !== undefined && (
        <small className={styles.column} aria-hidden="true">
          {label}
        </small>
      )}
      {seconds === undefined ? <span className={styles.soft}>{otherwise}</span> : spanText(seconds)}
      {seconds !== undefined && by !== undefined && (
        <small>
          <bdi>{nameOf(by)}</bdi>
        </small>
      )}
    </td>
  );
  const { acknowledgedBy } = firstAcknowledgement(urgent);
  const isOver = urgent.state === 'cancelled' || urgent.state === 'expired';
  const end = isOver ? urgentLook(urgent).state : t(alert.replaced ? 'alerts.replaced' : 'alerts.unresolved');
  return (
    <tr>
      <th scope="row">
        <a href={linkTo(message)}>
          <AlertTitle message={message} />
        </a>
        <small>{dotted(channel, dateAndTime(message.createTime))}</small>
      </th>
      {cell(t('alerts.acknowledgedAfter'), secondsToAcknowledge, acknowledgedBy, t('urgent.state.open'))}
      {cell(t('alerts.resolvedAfter'), secondsToResolve, urgent.endedBy, end)}
    </tr>
  );
}
