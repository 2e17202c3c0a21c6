import { useState, type SubmitEvent } from 'react';
import { nextMorning } from '../../../../src/client/input/next-morning.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import { fieldValue, timeOfField } from '../../../../src/platform/time/device-clock.js';
import { hour } from '../../../../src/platform/time/durations.js';
import { Button } from '../../ui/controls/button.js';
import { TextField } from '../../ui/controls/text-field.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { Notice } from '../../ui/feedback/notice.js';
import { showToast } from '../../ui/feedback/toast.js';
import { comingTime } from '../../ui/time/long-times.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { t } from '../../i18n/translate.js';
import { openQuietSettings } from './settings-link.js';
import { allowsEscalations, useQuiet } from './use-quiet.js';
import styles from './quiet-dialog.module.css';

const lengths = [
  ['quiet.forHalfHour', hour / 2],
  ['quiet.forHour', hour],
  ['quiet.forTwoHours', 2 * hour],
] as const;

/** Asks for how long no device of the user is to make a sound. */
export function QuietDialog({ onClose }: { readonly onClose: () => void }) {
  const { quiet, hours } = useQuiet();
  const { busy, problem, run } = useAction();
  const [custom, setCustom] = useState<string>();
  const now = serverClock.time();
  const morning = nextMorning(now);
  const until = async (time: number) => {
    if (!(await run(async () => quiet.update({ until: time })))) return;
    onClose();
    showToast({ text: t('quiet.isQuiet', { time: comingTime(time, serverClock.time()) }) });
  };
  const end = timeOfField(custom ?? '');
  const isComing = end > now;
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    void until(end);
  };
  return (
    <Dialog
      title={t('quiet.notQuiet')}
      description={t(allowsEscalations(hours) ? 'quiet.pauseLead' : 'quiet.lead')}
      onClose={onClose}
    >
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <div className={styles.ways}>
        {lengths.map(([key, length]) => (
          <Button key={key} disabled={busy} onClick={() => void until(serverClock.time() + length)}>
            {t(key)}
          </Button>
        ))}
        <Button disabled={busy} onClick={() => void until(morning)}>
          {t('quiet.until', { time: comingTime(morning, now) })}
        </Button>
        {custom === undefined ? (
          <Button onClick={() => setCustom(fieldValue(now + 3 * hour))}>{t('quiet.custom')}</Button>
        ) : (
          <form className={styles.ways} onSubmit={submit} noValidate>
            <TextField
              label={t('status.dateAndTime')}
              type="datetime-local"
              autoFocus
              value={custom}
              onValue={setCustom}
              problem={isComing ? undefined : t('quiet.notComing')}
            />
            <Button type="submit" look="main" busy={busy} disabled={!isComing}>
              {t('quiet.pauseUntilThen')}
            </Button>
          </form>
        )}
        <Button onClick={openQuietSettings}>{t('quiet.settings')}</Button>
      </div>
    </Dialog>
  );
}
