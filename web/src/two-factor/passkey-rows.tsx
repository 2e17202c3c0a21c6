import { useState, type SubmitEvent } from 'react';
import type { Passkey, SecurityClient } from '../../../src/client/rpc/security-client.js';
import { deviceName } from '../session/device-name.js';
import { Button } from '../ui/controls/button.js';
import { Dialog } from '../ui/layout/dialog.js';
import { Notice } from '../ui/feedback/notice.js';
import { shortDate } from '../ui/time/times.js';
import { TextField } from '../ui/controls/text-field.js';
import { userAgent } from '../browser/user-agent.js';
import { t } from '../i18n/translate.js';
import form from '../ui/styles/form.module.css';
import rows from '../ui/styles/settings-row.module.css';
import { hasPasskeys } from './has-passkeys.js';
import { createPasskey } from './passkeys.js';
import { usePasskeyAction } from './use-passkey-action.js';

type Parts = {
  readonly calls: SecurityClient;
  readonly passkeys: readonly Passkey[];
  /** Runs a change and reads the state again. */
  readonly change: (apply: () => Promise<unknown>) => Promise<boolean>;
  /** Shows new recovery codes. */
  readonly onCodes: (codes: readonly string[]) => void;
  readonly onRemove: (passkey: Pick<Passkey, 'id' | 'name'>) => void;
  readonly busy: boolean;
};

export function PasskeyRows({ calls, passkeys, change, onCodes, onRemove, busy }: Parts) {
  const [adding, setAdding] = useState(false);
  const isHere = (domain: string) => location.hostname === domain || location.hostname.endsWith(`.${domain}`);
  return (
    <>
      <div className={rows.row}>
        <div className={rows.text}>
          <p className={rows.name}>{t('security.passkeys')}</p>
          <p className={rows.note}>
            {hasPasskeys() ? t('security.passkeysNote') : t('security.passkeysMissing')}
          </p>
        </div>
        {hasPasskeys() && (
          <Button disabled={busy} onClick={() => setAdding(true)}>
            {t('security.add')}
          </Button>
        )}
      </div>
      {passkeys.map(({ id, name, domain, createTime, useTime }) => (
        <div key={id} className={rows.row}>
          <div className={rows.text}>
            <p className={rows.name}>{name}</p>
            <p className={rows.note}>
              {isHere(domain)
                ? t('security.passkeyTimes', { since: shortDate(createTime), used: shortDate(useTime) })
                : t('security.passkeyElsewhere', { domain })}
            </p>
          </div>
          <Button
            disabled={busy}
            aria-label={t('security.removePasskey', { name })}
            onClick={() => onRemove({ id, name })}
          >
            {t('security.remove')}
          </Button>
        </div>
      ))}
      {adding && (
        <AddDialog calls={calls} change={change} onCodes={onCodes} onClose={() => setAdding(false)} />
      )}
    </>
  );
}

function AddDialog({
  calls,
  change,
  onCodes,
  onClose,
}: Pick<Parts, 'calls' | 'change' | 'onCodes'> & { readonly onClose: () => void }) {
  const [name, setName] = useState(() => deviceName(userAgent()));
  const action = usePasskeyAction();
  const add = async () => {
    const options = await calls.startPasskey(location.hostname);
    const passkey = await createPasskey(options);
    if (passkey === undefined) return false;
    // Its own errors are shown here, not behind the dialog.
    const codes = await calls.addPasskey({ passkey, name });
    onClose();
    await change(() => Promise.resolve());
    onCodes(codes);
    return true;
  };
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    void action.run(add);
  };
  return (
    <Dialog title={t('security.addPasskey')} description={t('security.addPasskeyLead')} onClose={onClose}>
      <form className={form.form} onSubmit={submit} noValidate>
        <TextField
          label={t('security.passkeyName')}
          autoFocus
          maxLength={64}
          value={name}
          onValue={setName}
          hint={t('security.passkeyNameHint')}
        />
        {action.problem !== '' && <Notice look="warn">{action.problem}</Notice>}
        <div className={form.actions}>
          <Button type="submit" look="main" busy={action.busy} disabled={name.trim() === ''}>
            {t('security.add')}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
