import { nextMorning } from '../../../../src/client/input/next-morning.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import { hour } from '../../../../src/platform/time/durations.js';
import { Button } from '../../ui/controls/button.js';
import { MoonIcon } from '../../ui/icons/icons.js';
import { Notice } from '../../ui/feedback/notice.js';
import { comingTime } from '../../ui/time/long-times.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { t } from '../../i18n/translate.js';
import { useQuiet } from './use-quiet.js';
import styles from './quiet-section.module.css';

/** Whether it is quiet now, with buttons that change it at once. */
export function QuietNow() {
  const { quiet } = useQuiet();
  const { busy, problem, run } = useAction();
  const now = serverClock.time();
  const end = quiet.end(now);
  const morning = nextMorning(now);
  const until = (time: number) => void run(async () => quiet.update({ until: time }));
  return (
    <>
      <div className={styles.now}>
        <MoonIcon size={18} />
        <p className={styles.state} role="status">
          {end === undefined ? t('quiet.notQuiet') : t('quiet.isQuiet', { time: comingTime(end, now) })}
        </p>
        {end === undefined ? (
          <>
            <Button disabled={busy} onClick={() => until(serverClock.time() + hour)}>
              {t('quiet.forHour')}
            </Button>
            <Button disabled={busy} onClick={() => until(morning)}>
              {t('quiet.until', { time: comingTime(morning, now) })}
            </Button>
          </>
        ) : (
          <Button disabled={busy} onClick={() => void run(async () => quiet.update({ end: true }))}>
            {t('quiet.wake')}
          </Button>
        )}
      </div>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
    </>
  );
}
