import { BreakGlassClient } from '../../../src/client/rpc/break-glass-client.js';
import { SecurityClient } from '../../../src/client/rpc/security-client.js';
import { t } from '../i18n/translate.js';
import { useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { showToast } from '../ui/feedback/toast.js';
import { usePasskey } from './passkeys.js';
import { usePasskeyAction } from './use-passkey-action.js';

type PasskeyCheckProps = { readonly hasPasskey: boolean; readonly onPassed: () => Promise<void> };

/** Asks somebody with break-glass access to try a passkey before an outage. */
export function PasskeyCheck({ hasPasskey, onPassed }: PasskeyCheckProps) {
  const { client } = useSession().session;
  const action = usePasskeyAction();
  const test = async () => {
    const passkey = await usePasskey(await SecurityClient.of(client).startPasskeyLogin(location.hostname));
    if (passkey === undefined) return false;
    await BreakGlassClient.of(client).testPasskey(passkey);
    showToast({ text: t('breakGlass.readiness.ready') });
    await onPassed();
    return true;
  };
  return (
    <>
      <Notice look="warn">
        {t('breakGlass.prepare')}{' '}
        {hasPasskey && (
          <Button busy={action.busy} onClick={() => void action.run(test)}>
            {t('breakGlass.test')}
          </Button>
        )}
      </Notice>
      {action.problem !== '' && <Notice look="bad">{action.problem}</Notice>}
    </>
  );
}
