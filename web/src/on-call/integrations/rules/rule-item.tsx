import type { ReactNode } from 'react';
import { t } from '../../../i18n/translate.js';
import { IconButton } from '../../../ui/controls/icon-button.js';
import { ChevronDownIcon, ChevronUpIcon, EditIcon, TrashIcon } from '../../../ui/icons/icons.js';
import { actionText, conditionsText } from './rule-text.js';
import { isComplete, ruleOf, type RuleDraft } from './rules-draft.js';
import styles from './rules.module.css';

type RuleItemProps = {
  readonly rule: RuleDraft;
  readonly at: number;
  readonly isLast: boolean;
  readonly isOpen: boolean;
  readonly onToggle: () => void;
  /** -1 is up, and 1 is down. */
  readonly onMove: (step: number) => void;
  readonly onRemove: () => void;
  /** The fields, which are shown while it is open. */
  readonly children: ReactNode;
};

/** A rule as a sentence, which opens its fields. */
export function RuleItem({ rule, at, isLast, isOpen, onToggle, onMove, onRemove, children }: RuleItemProps) {
  const name = t('integrations.rule', { count: at + 1 });
  const [isFirst, settings] = [at === 0, ruleOf(rule)];
  return (
    <li className={styles.rule} data-invalid={isComplete(rule) || isOpen ? undefined : ''}>
      <button
        type="button"
        // Only a new rule is open when it appears.
        autoFocus={isOpen}
        className={styles.summary}
        aria-expanded={isOpen}
        onClick={onToggle}
      >
        <span className={styles.number}>{at + 1}</span>
        <span className={styles.sentence}>
          {conditionsText(settings)} <strong>{actionText(settings)}</strong>
        </span>
        {isOpen ? <ChevronUpIcon size={16} /> : <EditIcon size={16} />}
      </button>
      {isOpen && (
        <div role="group" aria-label={name} className={styles.fields}>
          {children}
          {/* A disabled button would lose the focus when its rule reaches the top or the bottom. */}
          <div className={styles.tools}>
            <IconButton
              label={t('schedules.editor.moveUp', { name })}
              aria-disabled={isFirst}
              onClick={() => !isFirst && onMove(-1)}
            >
              <ChevronUpIcon size={18} />
            </IconButton>
            <IconButton
              label={t('schedules.editor.moveDown', { name })}
              aria-disabled={isLast}
              onClick={() => !isLast && onMove(1)}
            >
              <ChevronDownIcon size={18} />
            </IconButton>
            <IconButton label={t('schedules.editor.remove', { name })} onClick={onRemove}>
              <TrashIcon size={18} />
            </IconButton>
          </div>
        </div>
      )}
    </li>
  );
}
