import { useRef, useState, type SubmitEvent } from 'react';
import { ruleLimits, type Integration } from '../../../../../src/client/integrations/integration-client.js';
import { usesWorkingHours } from '../../../../../src/client/integrations/integration-facts.js';
import { t } from '../../../i18n/translate.js';
import { ownZone } from '../../../notifications/quiet-hours/use-quiet.js';
import { Button } from '../../../ui/controls/button.js';
import { ZoneField } from '../../../ui/controls/zone-field.js';
import { Notice } from '../../../ui/feedback/notice.js';
import { showToast } from '../../../ui/feedback/toast.js';
import { useAction } from '../../../ui/feedback/use-action.js';
import { BellIcon, PlusIcon } from '../../../ui/icons/icons.js';
import { Section } from '../../../ui/layout/section.js';
import form from '../../../ui/styles/form.module.css';
import editor from '../../schedules/editor/editor.module.css';
import { HoursFields } from '../../schedules/editor/hours-fields.js';
import { moved } from '../../schedules/editor/schedule-draft.js';
import { useIntegrationClient } from '../shared/use-integration-client.js';
import { RuleFields } from './rule-fields.js';
import { RuleItem } from './rule-item.js';
import { draftOf, isComplete, newRule, rulesOf, type RulesDraft } from './rules-draft.js';
import { RulesPreview, previewSummary } from './rules-preview.js';
import styles from './rules.module.css';
import { usePreview } from './use-preview.js';
import { useRulesDraft } from './use-rules-draft.js';

type RulesEditorProps = { readonly integration: Integration; readonly onSaved: () => Promise<void> };

/** An integration's rules, beside a preview of what they would have done with recent alerts. */
export function RulesEditor({ integration, onSaved }: RulesEditorProps) {
  const client = useIntegrationClient();
  const [unsaved, setUnsaved] = useRulesDraft(integration.id);
  const [openKey, setOpenKey] = useState<number>();
  const addButton = useRef<HTMLButtonElement>(null);
  const { busy, problem, run } = useAction();
  const draft = unsaved ?? draftOf(integration.rules, ownZone());
  const { rules } = draft;
  const { paging } = integration;
  const wanted = rulesOf(draft, integration.rules);
  const preview = usePreview(integration, wanted);

  const change = (part: Partial<RulesDraft>) => setUnsaved({ ...draft, ...part });
  const add = () => {
    const rule = newRule(Math.max(-1, ...rules.map(({ key }) => key)) + 1);
    change({ rules: [...rules, rule] });
    setOpenKey(rule.key);
  };
  // The button that had the focus is about to disappear.
  const rescueFocus = () => addButton.current?.focus({ preventScroll: true });
  const finish = () => {
    setUnsaved();
    setOpenKey(undefined);
    rescueFocus();
  };
  const save = (event: SubmitEvent) => {
    event.preventDefault();
    if (!wanted) {
      setOpenKey(rules.find((rule) => !isComplete(rule))?.key);
      return;
    }
    void run(async () => {
      await client.update(integration, { rules: wanted });
      await onSaved();
      finish();
      showToast({ text: t('integrations.saved') });
    });
  };

  return (
    <form className={editor.editor} onSubmit={save}>
      <div className={styles.columns}>
        <Section title={t('integrations.rules')} lead={t('integrations.rulesLead')}>
          <ol className={styles.rules} aria-label={t('integrations.rules')}>
            {rules.map((rule, at) => (
              <RuleItem
                key={rule.key}
                rule={rule}
                at={at}
                isLast={at === rules.length - 1}
                isOpen={rule.key === openKey}
                onToggle={() => setOpenKey(rule.key === openKey ? undefined : rule.key)}
                onMove={(step) => change({ rules: moved(rules, at, step) })}
                onRemove={() => {
                  change({ rules: rules.toSpliced(at, 1) });
                  rescueFocus();
                }}
              >
                <RuleFields
                  rule={rule}
                  knownLabels={preview.alerts?.flatMap(({ labels }) => labels) ?? []}
                  onChange={(part) => change({ rules: rules.with(at, { ...rule, ...part }) })}
                />
              </RuleItem>
            ))}
            <li className={styles.otherwise}>
              <BellIcon size={18} />
              {paging === 'all'
                ? t('integrations.otherwise.all', { hasRules: rules.length > 0 })
                : t(`integrations.otherwise.${paging}`)}
            </li>
          </ol>
          <div>
            <Button ref={addButton} disabled={rules.length >= ruleLimits.maxRules} onClick={add}>
              <PlusIcon size={16} />
              {t('integrations.addRule')}
            </Button>
          </div>
          {rules.some(usesWorkingHours) && (
            <div className={styles.hours}>
              <HoursFields
                label={t('integrations.workingHours')}
                choices={['officeHours', 'daily', 'custom']}
                draft={draft.workingHours}
                onChange={(part) => change({ workingHours: { ...draft.workingHours, ...part } })}
              />
              <ZoneField value={draft.timeZone} onValue={(timeZone) => change({ timeZone })} />
            </div>
          )}
        </Section>
        <RulesPreview conversationId={integration.conversationId} preview={preview} />
      </div>
      {unsaved && (
        <div className={editor.footer}>
          {problem !== '' && <Notice look="bad">{problem}</Notice>}
          <div className={form.actions}>
            <p role="status" className={styles.effect}>
              {wanted && previewSummary(preview)}
            </p>
            <Button onClick={finish}>{t('conversation.drop')}</Button>
            <Button type="submit" look="main" busy={busy}>
              {t('integrations.save')}
            </Button>
          </div>
        </div>
      )}
    </form>
  );
}
