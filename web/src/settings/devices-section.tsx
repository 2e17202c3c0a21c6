import { useState, type SubmitEvent } from 'react';
import { clientText } from '../../../src/client/display-text/session-text.js';
import type { Session } from '../../../src/client/types.js';
import { devices } from '../session/devices.js';
import { useSession } from '../session/session-context.js';
import { useLiveList } from '../session/use-live-list.js';
import { announce } from '../ui/feedback/announcer.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { go } from '../navigation/route.js';
import { Section } from '../ui/layout/section.js';
import { showToast } from '../ui/feedback/toast.js';
import { TextField } from '../ui/controls/text-field.js';
import { dateAndTime } from '../ui/time/long-times.js';
import { shortDate } from '../ui/time/times.js';
import { useAction } from '../ui/feedback/use-action.js';
import { t } from '../i18n/translate.js';
import styles from './devices-section.module.css';
import rows from '../ui/styles/settings-row.module.css';
import { useConfirmation } from '../ui/layout/use-confirmation.js';

/** The devices on which the user is logged in. */
export function DevicesSection() {
  const { client } = useSession().session;
  const { items: shown, problem: unloaded, list } = useLiveList(devices);
  const reload = () => void list?.load();
  const { busy, problem, run } = useAction();
  const { ask, dialog } = useConfirmation();

  const endOthers = async () => {
    await client.revokeOtherSessions();
    announce(t('settings.othersEnded'));
    reload();
  };
  const hasTokens = shown?.some((one) => one.onCallToken) ?? false;
  const askToEndOthers = () =>
    ask(
      {
        title: t('confirm.endOthers.title'),
        text: [t('confirm.endOthers.text'), ...(hasTokens ? [t('settings.endsOnCallTokens')] : [])].join(' '),
        yes: t('common.logOut'),
      },
      () => void run(endOthers),
    );
  return (
    <Section title={t('settings.devices')} lead={t('settings.devicesLead')}>
      {unloaded !== '' && (
        <Notice look="bad">
          {unloaded} <Button onClick={reload}>{t('common.tryAgain')}</Button>
        </Notice>
      )}
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      {!shown && unloaded === '' && <PaneLoading />}
      {shown && (
        <ul className={rows.list}>
          {shown.map((one) => (
            <Device key={one.id} session={one} onChanged={reload} />
          ))}
        </ul>
      )}
      {shown && shown.length > 1 && (
        <div>
          <Button busy={busy} onClick={askToEndOthers}>
            {t('settings.endOthers')}
          </Button>
          {hasTokens && <p className={rows.note}>{t('settings.endsOnCallTokens')}</p>}
        </div>
      )}
      {dialog}
    </Section>
  );
}

type DeviceProps = { readonly session: Session; readonly onChanged: () => void };

function Device({ session, onChanged }: DeviceProps) {
  const { client } = useSession().session;
  const { id, deviceName, current, isNew = false, onCallToken = false } = session;
  const [isNaming, setNaming] = useState(false);
  const { busy, problem, run } = useAction();
  const { ask, dialog } = useConfirmation();
  const name = deviceName || clientText(session) || t('settings.unnamed');

  const end = async () => {
    await client.revokeSession(id);
    if (isNew) {
      showToast({ text: t('settings.nowPassword', { device: name }) });
      go({ page: 'settings', part: 'password' });
    } else {
      announce(t('settings.sessionEnded', { device: name }));
    }
    onChanged();
  };
  // A device can sign in again, and may be in the wrong hands. A token is gone for good.
  const signOut = () =>
    onCallToken
      ? ask(
          {
            title: t('confirm.revokeToken.title', { name }),
            text: t('confirm.revokeToken.text'),
            yes: t('common.end'),
          },
          () => void run(end),
        )
      : void run(end);
  const confirm = async () => {
    await client.updateSession({ sessionId: id, confirm: true });
    onChanged();
  };
  return (
    <li className={styles.device}>
      <div className={rows.text}>
        <p className={rows.name}>
          {name} {current && <span className={rows.here}>{t('settings.thisBrowser')}</span>}
          {isNew && !current && <span className={rows.here}>{t('settings.newDevice')}</span>}
          {onCallToken && <span className={rows.here}>{t('settings.onCallToken')}</span>}
        </p>
        {onCallToken && <p className={rows.note}>{t('settings.onCallTokenNote')}</p>}
        <p className={rows.note}>{aboutOf(session, name)}</p>
        {problem !== '' && <Notice look="bad">{problem}</Notice>}
      </div>
      {isNaming ? (
        <NameForm
          session={session}
          onDone={() => {
            setNaming(false);
            onChanged();
          }}
        />
      ) : (
        <div className={styles.actions}>
          {isNew && !current && (
            <Button busy={busy} onClick={() => void run(confirm)}>
              {t('settings.thatWasMe')}
            </Button>
          )}
          <Button aria-label={t('settings.renameDevice', { device: name })} onClick={() => setNaming(true)}>
            {t('settings.rename')}
          </Button>
          {!current && (
            <Button busy={busy} aria-label={t('settings.endSession', { device: name })} onClick={signOut}>
              {t('common.logOut')}
            </Button>
          )}
        </div>
      )}
      {dialog}
    </li>
  );
}

function NameForm({ session, onDone }: { readonly session: Session; readonly onDone: () => void }) {
  const { client } = useSession().session;
  const [name, setName] = useState(session.deviceName);
  const { busy, problem, run } = useAction();
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    void run(async () => {
      await client.updateSession({ sessionId: session.id, deviceName: name.trim() });
      onDone();
    });
  };
  return (
    <form className={styles.form} onSubmit={submit}>
      <TextField
        label={t('settings.deviceName')}
        value={name}
        onValue={setName}
        maxLength={64}
        problem={problem || undefined}
        autoFocus
      />
      <div className={styles.actions}>
        <Button type="submit" look="main" busy={busy}>
          {t('common.save')}
        </Button>
        <Button onClick={onDone}>{t('common.cancel')}</Button>
      </div>
    </form>
  );
}

/** What kind of client it is, where it is, and when it was used. */
function aboutOf(session: Session, name: string): string {
  const { address = '', browser = '', system = '', createTime, useTime } = session;
  // Browsers are named after themselves, in the language that the page had then.
  const isNamed = browser !== '' && name.startsWith(browser) && name.endsWith(system);
  const kind = isNamed || session.onCallToken ? name : clientText(session);
  const times = t('settings.sinceUsed', { since: dateAndTime(createTime), used: shortDate(useTime) });
  return [kind === name ? '' : kind, address, times].filter((part) => part !== '').join(' · ');
}
