import { useState, type SubmitEvent } from 'react';
import { findManaged } from '../../../src/client/lookup/find-managed.js';
import type { LegalHold } from '../../../src/client/types.js';
import { t } from '../i18n/translate.js';
import { PersonField } from '../people/person-field.js';
import rows from '../ui/styles/settings-row.module.css';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { Section } from '../ui/layout/section.js';
import { shortDate } from '../ui/time/times.js';
import { useAction } from '../ui/feedback/use-action.js';
import styles from './fields.module.css';
import { useAdmin } from './use-admin.js';
import { useConfirmation } from '../ui/layout/use-confirmation.js';
import { LockIcon } from '../ui/icons/icons.js';
import { EmptyState } from '../ui/layout/empty-state.js';

export type HoldsProps = {
  /** Undefined until they are loaded. */
  readonly holds: readonly LegalHold[] | undefined;
  /** Loads them again. */
  readonly onChanged: () => Promise<void>;
};

/** The question before a legal hold ends. */
export function endQuestion(name: string) {
  return {
    title: t('admin.endHoldQuestion', { name }),
    text: t('admin.endHoldText'),
    yes: t('admin.endHold'),
  };
}

export function LegalHoldsSection({ holds, onChanged }: HoldsProps) {
  const admin = useAdmin();
  const [name, setName] = useState('');
  const { busy, problem, run } = useAction();
  const { ask, dialog } = useConfirmation();
  const begin = async (event: SubmitEvent) => {
    event.preventDefault();
    const done = await run(async () => {
      await admin.setHold(await findManaged(admin, name.trim()), true);
      await onChanged();
    });
    if (done) setName('');
  };
  const end = ({ id, kind, name: held }: LegalHold) =>
    ask(endQuestion(held), () => {
      void run(async () => {
        await admin.setHold(kind === 'group' ? { conversationId: id } : { username: held }, false);
        await onChanged();
      });
    });
  return (
    <Section title={t('admin.holds')} lead={`${t('admin.holdsLead')} ${t('admin.holdEncrypted')}`}>
      {holds?.length === 0 && (
        <EmptyState icon={<LockIcon />} title={t('empty.holds')} text={t('empty.holdsText')} isInline />
      )}
      {holds && holds.length > 0 && (
        <ul className={rows.list} aria-label={t('admin.holds')}>
          {holds.map((hold) => (
            <li key={hold.id} className={rows.row}>
              <div className={rows.text}>
                <p className={rows.name}>{hold.name}</p>
                <p className={rows.note}>{t('admin.since', { day: shortDate(hold.createTime) })}</p>
              </div>
              <Button
                disabled={busy}
                aria-label={t('admin.endHoldOf', { name: hold.name })}
                onClick={() => end(hold)}
              >
                {t('admin.endHold')}
              </Button>
            </li>
          ))}
        </ul>
      )}
      <form className={styles.fields} onSubmit={(event) => void begin(event)} noValidate>
        <PersonField
          label={t('admin.accountOrGroup')}
          hint={t('admin.accountOrGroupHint')}
          value={name}
          onValue={setName}
        />
        {problem !== '' && <Notice look="bad">{problem}</Notice>}
        <div>
          <Button type="submit" busy={busy} disabled={name.trim() === ''}>
            {t('admin.holdThis')}
          </Button>
        </div>
      </form>
      {dialog}
    </Section>
  );
}
