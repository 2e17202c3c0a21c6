import { useEffect, useMemo, useState } from 'react';
import {
  PasswordResetClient,
  type PasswordResetState,
} from '../../../../src/client/mail/password-reset-client.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { Section } from '../../ui/layout/section.js';
import rows from '../../ui/styles/settings-row.module.css';
import { MailSetup } from './mail-setup.js';

/** The mail server, and whether it sends password reset links. */
export function MailTab() {
  const { client } = useSession().session;
  const resets = useMemo(() => PasswordResetClient.of(client), [client]);
  const [state, setState] = useState<PasswordResetState>();
  const { problem, run } = useAction();
  const load = async () => setState(await resets.get());
  useEffect(() => void run(load), [resets]);
  return (
    <>
      <Section title={t('mailSetup.title')} lead={t('mailSetup.lead')}>
        <MailSetup onChange={() => void run(load)} />
      </Section>
      <Section title={t('mailSetup.resetTitle')}>
        {state && (
          <label className={rows.row}>
            <div className={rows.text}>
              <p>{t('mailSetup.reset')}</p>
              <p className={rows.note}>
                {state.enabled && !state.available
                  ? t('mailSetup.resetNeedsServer')
                  : t('mailSetup.resetHint')}
              </p>
            </div>
            <input
              type="checkbox"
              className={rows.check}
              checked={state.enabled}
              onChange={({ target }) => void run(async () => resets.set(target.checked).then(load))}
            />
          </label>
        )}
        {problem !== '' && <Notice look="bad">{problem}</Notice>}
      </Section>
    </>
  );
}
