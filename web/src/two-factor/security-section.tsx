import { useCallback, useEffect, useState } from 'react';
import { ClientError } from '../../../src/client/client-error.js';
import {
  SecurityClient,
  type CodeSetup,
  type Passkey,
  type Security,
} from '../../../src/client/rpc/security-client.js';
import { useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { classes } from '../ui/styles/classes.js';
import { Dialog } from '../ui/layout/dialog.js';
import { Notice } from '../ui/feedback/notice.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { readingProblem } from '../ui/feedback/error-text.js';
import { Section } from '../ui/layout/section.js';
import { showToast } from '../ui/feedback/toast.js';
import { shortDate } from '../ui/time/times.js';
import { useAction } from '../ui/feedback/use-action.js';
import { t } from '../i18n/translate.js';
import rows from '../ui/styles/settings-row.module.css';
import { useConfirmation } from '../ui/layout/use-confirmation.js';
import { CodeSetupForm } from './code-setup-form.js';
import { PasskeyCheck } from './passkey-check.js';
import { PasskeyRows } from './passkey-rows.js';
import { RecoveryCodes } from './recovery-codes.js';
import styles from './security.module.css';

/** The second factors of the account. Nothing if the servers are older. */
export function SecuritySection() {
  const { session, saved } = useSession();
  const [calls] = useState(() => SecurityClient.of(session.client));
  const [security, setSecurity] = useState<Security>();
  const [setup, setSetup] = useState<CodeSetup>();
  const [codes, setCodes] = useState<readonly string[]>([]);
  const [areClosed, setClosed] = useState(false);
  const action = useAction();
  const { ask, dialog } = useConfirmation();
  const [problem, setProblem] = useState<ClientError>();
  const read = useCallback(async () => {
    try {
      setSecurity(await calls.get());
      setProblem(undefined);
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      setProblem(error);
    }
  }, [calls]);
  useEffect(() => void read(), [read]);
  if (!security) {
    return (
      <Section title={t('security.title')}>
        {problem ? (
          <Notice look="bad">
            {readingProblem(problem)} <Button onClick={() => void read()}>{t('common.tryAgain')}</Button>
          </Notice>
        ) : (
          <PaneLoading />
        )}
      </Section>
    );
  }

  const showCodes = (next: readonly string[]) => {
    setCodes(next);
    setClosed(false);
  };
  const change = (apply: () => Promise<unknown>) =>
    action.run(async () => {
      await apply();
      await read();
    });
  const { codesTime, passkeys, recoveryCodes, requiredTime, resetTime } = security;
  const isOn = codesTime !== undefined || passkeys.length > 0;
  const begin = () => void action.run(async () => setSetup(await calls.startCodes(location.hostname)));
  const confirm = async (code: string) => {
    if (!setup) return;
    showCodes(await calls.confirmCodes({ setup: setup.setup, code }));
    setSetup(undefined);
    await read();
  };
  const isLast = passkeys.length + Number(codesTime !== undefined) === 1;
  const remove = (title: string, text: string, apply: () => Promise<unknown>) =>
    ask(
      isLast
        ? {
            title: t('confirm.twoFactorOff.title'),
            text: t('confirm.twoFactorOff.text'),
            yes: t('confirm.twoFactorOff.yes'),
          }
        : { title, text, yes: t('security.remove') },
      () => void change(apply),
    );
  const removeApp = () =>
    remove(t('confirm.removeApp.title'), t('confirm.removeApp.text'), async () => calls.removeCodes());
  const removePasskey = ({ id, name }: Pick<Passkey, 'id' | 'name'>) =>
    remove(t('confirm.removePasskey.title', { name }), t('confirm.removePasskey.text'), async () =>
      calls.removePasskey(id),
    );
  const renewCodes = () =>
    ask(
      {
        title: t('confirm.newCodes.title'),
        text: t('confirm.newCodes.text'),
        yes: t('confirm.newCodes.yes'),
      },
      () => void change(async () => showCodes(await calls.renewRecoveryCodes())),
    );
  const forget = async () => {
    await calls.forgetDevices();
    showToast({ text: t('security.devicesForgotten') });
  };
  return (
    <Section title={t('security.title')} lead={isOn ? t('security.leadOn') : t('security.leadOff')}>
      {resetTime !== undefined && (
        <Notice look="warn">
          {t('security.wasReset', { date: shortDate(resetTime) })}{' '}
          <Button onClick={() => void change(async () => calls.dismissReset())}>
            {t('security.understood')}
          </Button>
        </Notice>
      )}
      {requiredTime !== undefined && !isOn && (
        <Notice look="warn">{t('security.required', { date: shortDate(requiredTime) })}</Notice>
      )}
      {security.passkeyTestNeeded && security.breakGlassEndTime === undefined && (
        <PasskeyCheck hasPasskey={passkeys.length > 0} onPassed={read} />
      )}
      <div className={rows.list}>
        <div className={classes(rows.row, styles.two)}>
          <div className={rows.text}>
            <p className={rows.name}>{t('security.app')}</p>
            <p className={rows.note}>
              {codesTime === undefined
                ? t('security.appOff')
                : t('security.appOn', { date: shortDate(codesTime) })}
            </p>
          </div>
          <Button look={isOn ? 'quiet' : 'main'} disabled={action.busy} onClick={begin}>
            {codesTime === undefined ? t('security.setUp') : t('security.replace')}
          </Button>
          {codesTime !== undefined && (
            <Button disabled={action.busy} aria-label={t('security.removeApp')} onClick={removeApp}>
              {t('security.remove')}
            </Button>
          )}
        </div>
        <PasskeyRows
          calls={calls}
          passkeys={passkeys}
          change={change}
          onCodes={showCodes}
          onRemove={removePasskey}
          busy={action.busy}
        />
        {isOn && (
          <div className={rows.row}>
            <div className={rows.text}>
              <p className={rows.name}>{t('security.recoveryCodes')}</p>
              <p className={rows.note}>{t('security.codesLeft', { count: recoveryCodes })}</p>
            </div>
            <Button disabled={action.busy} onClick={renewCodes}>
              {t('security.newCodes')}
            </Button>
          </div>
        )}
        {isOn && (
          <div className={rows.row}>
            <div className={rows.text}>
              <p className={rows.name}>{t('security.devices')}</p>
              <p className={rows.note}>{t('security.devicesNote')}</p>
            </div>
            <Button disabled={action.busy} onClick={() => void change(forget)}>
              {t('security.forget')}
            </Button>
          </div>
        )}
      </div>
      {/* Nobody can show them again, and a dialog closes easily. */}
      {codes.length > 0 && areClosed && (
        <Notice look="warn">
          {t('security.notKeptYet')}{' '}
          <Button onClick={() => setClosed(false)}>{t('security.showCodes')}</Button>
        </Notice>
      )}
      {action.problem !== '' && <Notice look="bad">{action.problem}</Notice>}
      {dialog}
      {setup && (
        <Dialog title={t('security.setUpApp')} onClose={() => setSetup(undefined)}>
          <CodeSetupForm setup={setup} onCode={confirm} />
        </Dialog>
      )}
      {codes.length > 0 && !areClosed && (
        <Dialog title={t('security.recoveryCodes')} onClose={() => setClosed(true)}>
          <div className={styles.stack}>
            <RecoveryCodes codes={codes} username={saved.username} onKept={() => setCodes([])} />
          </div>
        </Dialog>
      )}
    </Section>
  );
}
