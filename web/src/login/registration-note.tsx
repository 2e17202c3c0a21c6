import { useEffect, useState } from 'react';
import { registrationOf, type RegistrationState } from '../../../src/client/login/anonymous-requests.js';
import { useApp } from '../session/session-context.js';
import { Notice } from '../ui/feedback/notice.js';
import { go } from '../navigation/route.js';
import { TextField } from '../ui/controls/text-field.js';
import { t } from '../i18n/translate.js';
import styles from '../ui/styles/form.module.css';

type RegistrationNoteProps = {
  readonly code: string;
  readonly toGroup: boolean;
  readonly onLoaded: (state: RegistrationState) => void;
};

/**
 * Explains who can create an account, and accepts an invitation if one is needed. `code`: of the invitation
 * with which the page was opened. `toGroup`: the page says already that somebody invites to a group.
 */
export function RegistrationNote({ code, toGroup, onLoaded }: RegistrationNoteProps) {
  const app = useApp();
  const [state, setState] = useState<RegistrationState>();
  const [pasted, setPasted] = useState('');
  useEffect(() => {
    let current = true;
    // Without a response, the form stays, and sending it shows the problem.
    registrationOf(app.createStranger(), code).then(
      (found) => {
        if (!current) return;
        setState(found);
        onLoaded(found);
      },
      () => undefined,
    );
    return () => {
      current = false;
    };
  }, [app, code]);

  if (!state) return null;
  const { registration, invited, makesOwner } = state;
  if (makesOwner) {
    return <Notice look="good">{t('links.willOwn')}</Notice>;
  }
  if (invited) return <Notice look="good">{t('links.invited')}</Notice>;
  const ended = code === '' ? '' : `${t('links.ended')} `;
  if (registration === 'open') {
    if (toGroup) return null;
    return (
      <Notice look={ended === '' ? 'plain' : 'warn'}>
        {ended}
        {t('links.everybody')}
      </Notice>
    );
  }
  if (registration === 'closed') {
    return (
      <Notice look="warn">
        {ended}
        {t('links.onlyAdministrators')}
      </Notice>
    );
  }
  return (
    <div className={styles.form}>
      <Notice look="warn">
        {ended}
        {code === '' ? t('links.byInvitation') : t('links.askForNew')}
      </Notice>
      <TextField
        label={t('links.invitationLink')}
        type="url"
        autoFocus
        autoComplete="off"
        value={pasted}
        onValue={(value) => {
          setPasted(value);
          const [, found] = /([A-Za-z0-9_-]{22})$/.exec(value.trim()) ?? [];
          if (found !== undefined) go({ page: 'signup', code: found });
        }}
      />
    </div>
  );
}
