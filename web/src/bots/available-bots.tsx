import { useState } from 'react';
import type { Bot, BotClient } from '../../../src/client/rpc/bot-client.js';
import { t } from '../i18n/translate.js';
import details from '../ui/styles/details.module.css';
import styles from './bots.module.css';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { Dialog } from '../ui/layout/dialog.js';

/** Lets an owner add a bot of another group. */
export function AvailableBots({
  calls,
  onAdded,
}: {
  readonly calls: BotClient;
  readonly onAdded: () => void;
}) {
  const [bots, setBots] = useState<readonly Bot[]>();
  const { busy, problem, run } = useAction();
  const add = async (username: string) => {
    await calls.add(username);
    setBots(undefined);
    onAdded();
  };
  const notice = problem !== '' && <Notice look="bad">{problem}</Notice>;
  return (
    <>
      <Button onClick={() => void run(async () => setBots(await calls.listAvailable()))}>
        {t('bots.others')}
      </Button>
      {bots ? (
        <Dialog
          title={t('bots.others')}
          description={bots.length > 0 ? t('bots.consent') : t('bots.noneAvailable')}
          onClose={() => setBots(undefined)}
        >
          <ul className={styles.list}>
            {bots.map(({ username, displayName }) => (
              <li key={username} className={styles.row}>
                <div className={styles.text}>
                  <p className={styles.what}>{username}</p>
                  <p className={details.note}>{displayName}</p>
                </div>
                <Button
                  aria-label={`${t('bots.addIt')}: ${username}`}
                  disabled={busy}
                  onClick={() => void run(() => add(username))}
                >
                  {t('bots.addIt')}
                </Button>
              </li>
            ))}
          </ul>
          {notice}
        </Dialog>
      ) : (
        notice
      )}
    </>
  );
}
