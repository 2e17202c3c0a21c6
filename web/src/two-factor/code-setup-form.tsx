import { useState, type SubmitEvent } from 'react';
import type { CodeSetup } from '../../../src/client/rpc/security-client.js';
import { Button } from '../ui/controls/button.js';
import { QrCode } from '../ui/controls/qr-code.js';
import { copyText } from '../ui/feedback/copy-text.js';
import { TextField } from '../ui/controls/text-field.js';
import { useAction } from '../ui/feedback/use-action.js';
import { useNarrow } from '../browser/use-media.js';
import { t } from '../i18n/translate.js';
import styles from './security.module.css';

/** Three steps for people who have never heard of authenticator apps. */
export function CodeSetupForm({
  setup,
  onCode,
}: {
  readonly setup: CodeSetup;
  /** Throws ClientError if the code is wrong. */
  readonly onCode: (code: string) => Promise<unknown>;
}) {
  const [code, setCode] = useState('');
  const isNarrow = useNarrow();
  const action = useAction();
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    void action.run(async () => onCode(code));
  };
  return (
    <form className={styles.stack} onSubmit={submit} noValidate>
      <ol className={styles.steps}>
        <li>
          <p>{t('security.getApp')}</p>
          <p className={styles.note}>{t('security.whichApp')}</p>
        </li>
        <li>
          {/* A phone cannot scan its own screen. */}
          {isNarrow ? (
            <>
              <a className={styles.open} href={setup.link}>
                {t('security.addToApp')}
              </a>
              <details>
                <summary>{t('security.scanElsewhere')}</summary>
                <QrCode text={setup.link} label={t('security.qrCode')} className={styles.qr} />
              </details>
            </>
          ) : (
            <>
              <p>{t('security.scan')}</p>
              <QrCode text={setup.link} label={t('security.qrCode')} className={styles.qr} />
              <p className={styles.note}>
                <a href={setup.link}>{t('security.openInApp')}</a>
              </p>
            </>
          )}
          <details>
            <summary>{t('security.typeSecret')}</summary>
            <p className={styles.secret}>
              <code>{setup.secret.replace(/(.{4})(?!$)/g, '$1 ')}</code>
              <Button onClick={() => void copyText(setup.secret)}>{t('security.copy')}</Button>
            </p>
          </details>
        </li>
        <li>
          <TextField
            label={t('security.firstCode')}
            name="code"
            inputMode="numeric"
            autoComplete="one-time-code"
            value={code}
            onValue={setCode}
            hint={t('security.codeHint')}
            problem={action.problem === '' ? undefined : action.problem}
          />
        </li>
      </ol>
      <Button type="submit" look="main" busy={action.busy} disabled={code.trim() === ''}>
        {t('security.turnOn')}
      </Button>
    </form>
  );
}
