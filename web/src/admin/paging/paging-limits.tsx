import { useState, type SubmitEvent } from 'react';
import {
  maxPagingLimits,
  type PagingSettings,
  type PagingUpdate,
} from '../../../../src/client/rpc/contact-client.js';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import field from '../../ui/controls/text-field.module.css';
import { Notice } from '../../ui/feedback/notice.js';
import { showToast } from '../../ui/feedback/toast.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { Section } from '../../ui/layout/section.js';
import form from '../../ui/styles/form.module.css';
import styles from './paging-limits.module.css';

type Limit = keyof typeof maxPagingLimits;

type PagingLimitsProps = {
  readonly settings: PagingSettings;
  /** Throws ClientError. */
  readonly onSave: (change: PagingUpdate) => Promise<void>;
};

const lines = [
  { name: 'burst', sms: 'smsBurst', voice: 'callBurst' },
  { name: 'person', sms: 'smsPerDay', voice: 'callsPerDay' },
  { name: 'workspace', sms: 'workspaceSmsPerDay', voice: 'workspaceCallsPerDay' },
] as const;
const kinds = ['sms', 'voice'] as const;

/** How many texts and calls the workspace pays for. */
export function PagingLimits({ settings, onSave }: PagingLimitsProps) {
  // Only what was typed is saved, so that another admin's changes stay.
  const [typed, setTyped] = useState<Partial<Record<Limit, string>>>({});
  const { busy, problem, run } = useAction();
  const changes = Object.entries(typed).map(([name, value]) => [name, Number(value)] as const);
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    void run(async () => {
      await onSave(Object.fromEntries(changes));
      setTyped({});
      showToast({ text: t('paging.saved') });
    });
  };
  return (
    <Section title={t('paging.limits')} lead={t('paging.limitsLead')}>
      <form className={form.form} onSubmit={submit}>
        <table className={styles.limits}>
          <thead>
            <tr>
              <td />
              {kinds.map((kind) => (
                <th key={kind} scope="col">
                  {t(`paging.column.${kind}`)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {lines.map((line) => (
              <tr key={line.name}>
                <th scope="row">{t(`paging.limit.${line.name}`)}</th>
                {kinds.map((kind) => (
                  <td key={kind}>
                    <input
                      className={field.input}
                      type="number"
                      required
                      min={1}
                      max={maxPagingLimits[line[kind]]}
                      aria-label={`${t(`paging.column.${kind}`)}: ${t(`paging.limit.${line.name}`)}`}
                      value={typed[line[kind]] ?? settings[line[kind]]}
                      onChange={({ target }) => setTyped({ ...typed, [line[kind]]: target.value })}
                    />
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
        {problem !== '' && <Notice look="bad">{problem}</Notice>}
        <div className={form.actions}>
          <Button type="submit" look="main" busy={busy} disabled={changes.length === 0}>
            {t('common.save')}
          </Button>
        </div>
      </form>
    </Section>
  );
}
