import { useEffect, useState } from 'react';
import { namesText } from '../../../src/client/display-text/people-text.js';
import {
  DrillClient,
  secondsToAnswer,
  type Drill,
  type DrillDelivery,
  type DrillList,
  type DrillResult,
} from '../../../src/client/rpc/drill-client.js';
import { timeOfField } from '../../../src/platform/time/device-clock.js';
import { t } from '../i18n/translate.js';
import { deliveryText } from '../model/messages/delivery-text.js';
import { PeopleField } from '../people/people-field.js';
import { useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { TextField } from '../ui/controls/text-field.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { AlertIcon, BellIcon, CheckIcon } from '../ui/icons/icons.js';
import { Section } from '../ui/layout/section.js';
import { exactTime } from '../ui/time/times.js';
import { EmptyState } from '../ui/layout/empty-state.js';

import rows from '../ui/styles/settings-row.module.css';
import { useConfirmation } from '../ui/layout/use-confirmation.js';
import styles from './drills-tab.module.css';
import fields from './fields.module.css';

/** Milliseconds between two reads of the report that is shown. */
const refreshInterval = 5_000;

/** Sends and schedules drills, and shows their reports. */
export function DrillsTab() {
  const { session } = useSession();
  const [calls] = useState(() => DrillClient.of(session.client));
  const [list, setList] = useState<DrillList>();
  const [chosen, setChosen] = useState<Drill>();
  const [to, setTo] = useState<readonly string[]>([]);
  const [email, setEmail] = useState(false);
  const [time, setTime] = useState('');
  const [days, setDays] = useState('');
  const { busy, problem, run } = useAction();
  const { ask, dialog } = useConfirmation();
  // After an error the list stays empty, and sending explains why.
  useEffect(() => void calls.list().then(setList, () => undefined), [calls]);
  const change = (action: () => Promise<unknown>) =>
    void run(async () => {
      await action();
      setList(await calls.list());
      setChosen(undefined);
    });
  const send = () =>
    ask(
      {
        title:
          to.length === 0
            ? t('confirm.drill.everyone')
            : t('confirm.drill.named', { names: namesText(to, 5) }),
        text: t('confirm.drill.text', { everyone: to.length === 0, email }),
        yes: t('confirm.drill.yes'),
        harmless: true,
      },
      () => change(async () => calls.start(to, { email })),
    );
  const wanted = { to, email, nextTime: timeOfField(time), intervalDays: Number(days) };
  const { drills = [], schedule } = list ?? {};
  const shown = chosen ?? drills[0];
  return (
    <>
      <Section title={t('admin.parts.drills')} lead={t('drills.lead')}>
        <div className={fields.fields}>
          <PeopleField label={t('drills.to')} onValue={setTo} />
          <label className={styles.choice}>
            <input
              type="checkbox"
              className={rows.check}
              checked={email}
              onChange={({ target }) => setEmail(target.checked)}
            />
            {t('urgent.email')}
          </label>
          <div>
            <Button disabled={busy} onClick={send}>
              {t('drills.send')}
            </Button>
          </div>
          <TextField label={t('drills.next')} type="datetime-local" value={time} onValue={setTime} />
          <TextField label={t('drills.interval')} type="number" min={0} value={days} onValue={setDays} />
          <div>
            <Button
              disabled={busy || Number.isNaN(wanted.nextTime) || !/^\d{0,4}$/.test(days)}
              onClick={() => change(async () => calls.setSchedule(wanted))}
            >
              {t('drills.schedule')}
            </Button>
          </div>
          {problem !== '' && <Notice look="bad">{problem}</Notice>}
        </div>
      </Section>
      {dialog}
      {schedule && (
        <Section title={t('drills.next')}>
          <div className={rows.row}>
            <div className={rows.text}>
              <p className={rows.name}>
                {[
                  exactTime(schedule.nextTime),
                  ...(schedule.to.length === 0 ? [t('drills.everyone')] : schedule.to),
                ].join(' · ')}
              </p>
              {schedule.email && <p className={rows.note}>{t('urgent.email')}</p>}
              {schedule.intervalDays > 0 && (
                <p className={rows.note}>{`${t('drills.interval')}: ${schedule.intervalDays}`}</p>
              )}
            </div>
            <Button disabled={busy} onClick={() => change(async () => calls.setSchedule(undefined))}>
              {t('security.remove')}
            </Button>
          </div>
        </Section>
      )}
      {list?.drills.length === 0 && (
        <EmptyState icon={<BellIcon />} title={t('empty.drills')} text={t('empty.drillsText')} isInline />
      )}
      {drills.map((drill) =>
        drill.id === shown?.id ? (
          <DrillReport key={drill.id} calls={calls} drill={drill} />
        ) : (
          <div key={drill.id}>
            <Button onClick={() => setChosen(drill)}>{exactTime(drill.createTime)}</Button>
          </div>
        ),
      )}
    </>
  );
}

function DrillReport({ calls, drill }: { readonly calls: DrillClient; readonly drill: Drill }) {
  const [results, setResults] = useState<readonly DrillResult[]>();
  useEffect(() => {
    const read = () => {
      if (!document.hidden) void calls.results(drill.id).then(setResults, () => undefined);
    };
    read();
    const timer = setInterval(read, refreshInterval);
    return () => clearInterval(timer);
  }, [calls, drill.id]);
  if (!results) return null;
  const answered = results.filter(({ answerTime }) => answerTime !== null).length;
  return (
    <Section
      title={exactTime(drill.createTime)}
      lead={`${t('drills.answered')}: ${answered}/${results.length}`}
    >
      <ul className={rows.list}>
        {results.map((result) => (
          <li key={result.username} className={rows.row}>
            <div className={rows.text}>
              <p className={rows.name}>{result.username}</p>
              {result.deliveries.length === 0 && <p className={rows.note}>{t('drills.sending')}</p>}
              {result.deliveries.map((one) => (
                <DeliveryLine key={`${one.method} ${one.result}`} {...one} />
              ))}
              {result.encryption && result.encryption !== 'ready' && (
                <p className={styles.delivery} data-accepted={false}>
                  <AlertIcon size={15} />
                  {t(result.encryption === 'notSetUp' ? 'drills.keysNotSetUp' : 'drills.keysNoDevice')}
                </p>
              )}
            </div>
            <p className={styles.answer} data-answered={result.answerTime !== null}>
              {answerText(secondsToAnswer(drill, result))}
            </p>
          </li>
        ))}
      </ul>
    </Section>
  );
}

function DeliveryLine({ method, result }: DrillDelivery) {
  const isAccepted = result === 'accepted';
  return (
    <p className={styles.delivery} data-accepted={isAccepted}>
      {isAccepted ? <CheckIcon size={15} /> : <AlertIcon size={15} />}
      {deliveryText({ method, result })}
    </p>
  );
}

function answerText(seconds: number | null): string {
  if (seconds === null) return t('drills.unanswered');
  const [unit, value] =
    seconds < 120 ? (['second', seconds] as const) : (['minute', Math.round(seconds / 60)] as const);
  return `${t('drills.answered')}: ${value.toLocaleString(document.documentElement.lang, { style: 'unit', unit })}`;
}
