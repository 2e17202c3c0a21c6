import {
  alertSeverities,
  ruleActions,
  ruleHours,
  type AlertLabel,
  type AlertSeverity,
} from '../../../../../src/model/content/integrations.js';
import { t } from '../../../i18n/translate.js';
import { SelectField } from '../../../ui/controls/select-field.js';
import field from '../../../ui/controls/text-field.module.css';
import check from '../../../ui/styles/check.module.css';
import { SpanField } from '../../monitors/span-field.js';
import editor from '../../schedules/editor/editor.module.css';
import { LabelFields } from './label-fields.js';
import { validityOf, type RuleDraft } from './rules-draft.js';
import styles from './rules.module.css';

type RuleFieldsProps = {
  readonly rule: RuleDraft;
  /** The labels of recent alerts, as suggestions. */
  readonly knownLabels: readonly AlertLabel[];
  readonly onChange: (change: Partial<RuleDraft>) => void;
};

export function RuleFields({ rule, knownLabels, onChange }: RuleFieldsProps) {
  const { severities, action, resolves } = rule;
  const valid = validityOf(rule);
  const toggle = (severity: AlertSeverity) =>
    onChange({
      severities: alertSeverities.filter((one) => severities.includes(one) !== (one === severity)),
    });
  return (
    <>
      <fieldset className={editor.group}>
        <legend className={field.label}>{t('integrations.severity')}</legend>
        <div className={styles.severities}>
          {alertSeverities.map((one) => (
            <label key={one} className={check.check}>
              <input type="checkbox" checked={severities.includes(one)} onChange={() => toggle(one)} />
              {t(`integrations.severities.${one}`)}
            </label>
          ))}
        </div>
        <p className={field.hint}>{t('integrations.severityHint')}</p>
      </fieldset>
      <LabelFields labels={rule.labels} known={knownLabels} onLabels={(labels) => onChange({ labels })} />
      <SelectField
        label={t('integrations.hours')}
        value={rule.hours}
        options={ruleHours.map((one) => [one, t(`integrations.hourChoices.${one}`)] as const)}
        onValue={(hours) => onChange({ hours })}
      />
      <SelectField
        label={t('integrations.action')}
        value={action}
        options={ruleActions.map((one) => [one, t(`integrations.actions.${one}`)] as const)}
        hint={action.startsWith('wait') ? t('integrations.waitHint') : undefined}
        onValue={(chosen) => onChange({ action: chosen })}
      />
      {action === 'waitForRecovery' && (
        <SpanField
          label={t('integrations.wait')}
          problem={valid.wait ? undefined : t('integrations.bad.wait')}
          value={rule.wait}
          onValue={(wait) => onChange({ wait })}
        />
      )}
      <label className={check.check}>
        <input type="checkbox" checked={resolves} onChange={() => onChange({ resolves: !resolves })} />
        {t('integrations.resolves')}
      </label>
      {resolves && (
        <SpanField
          label={t('integrations.resolveAfter')}
          problem={valid.resolveAfter ? undefined : t('integrations.bad.resolveAfter')}
          value={rule.resolveAfter}
          onValue={(resolveAfter) => onChange({ resolveAfter })}
        />
      )}
    </>
  );
}
