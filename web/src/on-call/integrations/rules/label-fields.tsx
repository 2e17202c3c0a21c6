import { useId } from 'react';
import {
  ruleLimits,
  type AlertLabel,
  type LabelCondition,
} from '../../../../../src/model/content/integrations.js';
import { t } from '../../../i18n/translate.js';
import { Button } from '../../../ui/controls/button.js';
import { IconButton } from '../../../ui/controls/icon-button.js';
import { SelectField } from '../../../ui/controls/select-field.js';
import field from '../../../ui/controls/text-field.module.css';
import { CloseIcon } from '../../../ui/icons/icons.js';
import { forNames } from '../../../ui/input/typing.js';
import editor from '../../schedules/editor/editor.module.css';
import styles from './rules.module.css';

type LabelFieldsProps = {
  readonly labels: readonly LabelCondition[];
  /** The labels of recent alerts, as suggestions. */
  readonly known: readonly AlertLabel[];
  readonly onLabels: (labels: readonly LabelCondition[]) => void;
};

/** A rule's conditions on labels. */
export function LabelFields({ labels, known, onLabels }: LabelFieldsProps) {
  return (
    <fieldset className={editor.group}>
      <legend className={field.label}>{t('integrations.labels')}</legend>
      {labels.map((label, at) => {
        const name = t('integrations.label', { count: at + 1 });
        const change = (part: Partial<LabelCondition>) => onLabels(labels.with(at, { ...label, ...part }));
        return (
          <div key={at} role="group" aria-label={name} className={styles.condition}>
            <SuggestingField
              label={t('common.name')}
              isRequired
              maxLength={ruleLimits.maxLabelName}
              suggestions={known.map((one) => one.name)}
              value={label.name}
              onValue={(text) => change({ name: text })}
            />
            <SelectField
              isBare
              label={t('integrations.comparison')}
              value={label.negated ? 'isNot' : 'is'}
              options={[
                ['is', t('integrations.is')],
                ['isNot', t('integrations.isNot')],
              ]}
              onValue={(one) => change({ negated: one === 'isNot' })}
            />
            <SuggestingField
              label={t('integrations.value')}
              maxLength={ruleLimits.maxLabelValue}
              suggestions={known.filter((one) => one.name === label.name).map((one) => one.value)}
              value={label.value}
              onValue={(value) => change({ value })}
            />
            <IconButton
              label={t('schedules.editor.remove', { name })}
              onClick={() => onLabels(labels.toSpliced(at, 1))}
            >
              <CloseIcon size={16} />
            </IconButton>
          </div>
        );
      })}
      {labels.length > 0 && <p className={field.hint}>{t('integrations.labelHint')}</p>}
      <div>
        <Button
          disabled={labels.length >= ruleLimits.maxConditions}
          onClick={() => onLabels([...labels, { name: '', value: '', negated: false }])}
        >
          {t('integrations.addLabel')}
        </Button>
      </div>
    </fieldset>
  );
}

type SuggestingFieldProps = {
  readonly label: string;
  readonly isRequired?: boolean;
  readonly maxLength: number;
  readonly suggestions: readonly string[];
  readonly value: string;
  readonly onValue: (value: string) => void;
};

function SuggestingField({
  label,
  isRequired = false,
  maxLength,
  suggestions,
  value,
  onValue,
}: SuggestingFieldProps) {
  const id = useId();
  return (
    <div>
      <input
        {...forNames}
        className={field.input}
        aria-label={label}
        placeholder={label}
        list={id}
        required={isRequired}
        // An empty name is that of a new condition, or the reason why the rules can't be saved.
        autoFocus={isRequired && value === ''}
        pattern={isRequired ? '.*\\S.*' : undefined}
        maxLength={maxLength}
        value={value}
        onChange={({ target }) => onValue(target.value)}
      />
      <datalist id={id}>
        {[...new Set(suggestions)].sort().map((one) => (
          <option key={one} value={one} />
        ))}
      </datalist>
    </div>
  );
}
