import { useEffect, useState } from 'react';
import { SignInClient, type SignInWays } from '../../../src/client/login/sign-in-client.js';
import { leaveFor } from './provider-ticket.js';
import { useApp } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { t } from '../i18n/translate.js';
import styles from './welcome-page.module.css';

/** Milliseconds between checks for an outage of the provider. */
const refreshInterval = 10_000;

/** Buttons for signing in through the organisation's providers. During an outage, also the offer of break-glass access. */
export function ProviderButtons({
  isFolded = false,
  invitation,
  onWays,
  onPassword,
}: {
  /** The form for passwords is hidden. */
  readonly isFolded?: boolean;
  /** The code of the email invitation that the sign-in accepts. */
  readonly invitation?: string;
  readonly onWays?: (ways: SignInWays) => void;
  readonly onPassword?: () => void;
}) {
  const app = useApp();
  const [calls] = useState(() => SignInClient.of(app.createStranger()));
  const [ways, setWays] = useState<SignInWays>();
  const action = useAction();
  useEffect(() => {
    calls.ways().then(
      (found) => {
        setWays(found);
        onWays?.(found);
      },
      () => undefined,
    );
  }, [calls]);
  const needsProvider = ways !== undefined && (ways.providers.length > 0 || ways.passwordsForOwners);
  useEffect(() => {
    if (!needsProvider) return undefined;
    const timer = setInterval(() => {
      if (!document.hidden) calls.ways().then(setWays, () => undefined);
    }, refreshInterval);
    return () => clearInterval(timer);
  }, [calls, needsProvider]);
  const offer = ways?.breakGlass ? <Notice look="warn">{t('breakGlass.offer')}</Notice> : null;
  if (!ways || ways.providers.length === 0) return offer;
  const begin = async (provider: string) => {
    const request = { provider, deviceName: app.device.deviceName, pageOrigin: location.origin };
    const { ticket, url } = await calls.begin(request);
    leaveFor(url, { ticket, adds: false, invitation });
  };
  return (
    <div className={styles.form}>
      {ways.providers.map(({ id, name }) => (
        <Button
          key={id}
          look={ways.passwordsForOwners ? 'main' : 'quiet'}
          disabled={action.busy}
          onClick={() => void action.run(async () => begin(id))}
        >
          {t('outside.with', { provider: name })}
        </Button>
      ))}
      {isFolded && (
        <button type="button" className={styles.switch} onClick={onPassword}>
          {t('outside.withPassword')}
        </button>
      )}
      {action.problem !== '' && <Notice look="bad">{action.problem}</Notice>}
      {offer}
    </div>
  );
}
