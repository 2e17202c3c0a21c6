import { useEffect, useState } from 'react';
import {
  chosenNotifications,
  normalLevel,
  notificationLevel,
} from '../../../../src/client/notifications/notification-level.js';
import type { Conversation, Notifications, Time } from '../../../../src/client/types.js';
import { isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { muteTimes } from '../../notifications/mute-times.js';
import { useNow } from '../../model/conversations/use-now.js';
import { RadioGroup } from '../../ui/controls/radio-group.js';
import { QuietChoice } from '../../notifications/quiet-hours/quiet-choice.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import { useSession } from '../../session/session-context.js';
import { Notice } from '../../ui/feedback/notice.js';
import { comingTime } from '../../ui/time/long-times.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { t } from '../../i18n/translate.js';
import styles from '../../ui/styles/details.module.css';

type Level = Notifications['level'];

type NotificationChoiceProps = {
  readonly conversation: Conversation;
  readonly onChanged?: () => void;
};

/** Sets which messages notify the user, on all devices, and for how long. */
export function NotificationChoice({ conversation, onChanged }: NotificationChoiceProps) {
  const { client } = useSession().session;
  const { busy, problem, run } = useAction();
  const now = useNow([conversation]);
  const { group, notifications } = conversation;
  // Show the choice at once, before the servers confirm it.
  const [chosen, setChosen] = useState<Level>();
  useEffect(() => setChosen(undefined), [notifications]);
  const level = chosen ?? notificationLevel(conversation, now);
  const normal = normalLevel(conversation);
  const held = chosenNotifications(conversation, now);
  const until = level === held?.level ? held.until : undefined;
  // Add an option for the current end time, which is none of the fixed ones.
  const running =
    until === undefined
      ? []
      : [['until then', t('details.until', { time: comingTime(until, now) })] as const];

  const times = muteTimes().map(({ label, length }) => [`${length ?? ''}`, label] as const);

  const set = async (next: Level, end?: Time) => {
    setChosen(next);
    const more = end !== undefined && { until: end };
    const wanted = next === normal ? undefined : { level: next, ...more };
    if (await run(() => client.setNotifications(conversation, wanted))) onChanged?.();
    else setChosen(undefined);
  };
  const levels: readonly Level[] =
    group && !isEncryptedDirect(conversation.id) ? ['all', 'mentions', 'none'] : ['all', 'none'];
  return (
    <div className={styles.section} aria-busy={busy}>
      <RadioGroup
        label={t('details.notifyOf')}
        value={level}
        options={levels.map((one) => [one, t(`details.levels.${one}`)])}
        onValue={(next) => void set(next)}
      />
      {level !== normal && level !== 'all' && (
        <RadioGroup
          label={t('forms.howLong')}
          value={until === undefined ? '' : 'until then'}
          options={[...running, ...times]}
          onValue={(length) =>
            void set(level, length === '' ? undefined : serverClock.time() + Number(length))
          }
        />
      )}
      {level !== 'none' && <QuietChoice conversation={conversation} />}
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
    </div>
  );
}
