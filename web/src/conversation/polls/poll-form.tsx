import type { KeyboardEvent, ReactNode } from 'react';
import { pollLimits } from '../../../../src/model/content/content.js';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import { TextField } from '../../ui/controls/text-field.js';
import { Notice } from '../../ui/feedback/notice.js';
import type { Action } from '../../ui/feedback/use-action.js';
import { isConverting } from '../../ui/input/typing.js';
import check from '../../ui/styles/check.module.css';
import choice from '../../ui/styles/choice.module.css';
import styles from './poll-form.module.css';
import { draftedPoll, type PollDraft } from './use-poll-draft.js';

type PollFormProps = {
  readonly draft: PollDraft;
  readonly action: Action;
  readonly submitLabel: string;
  /** Whether the choice between one and several answers can no longer be changed. */
  readonly isChoiceFixed?: boolean;
  readonly onSubmit: () => void;
  readonly onCancel: () => void;
  /** Stands above the buttons. */
  readonly children?: ReactNode;
};

/** The form for a poll. An empty option follows the last one, and empty ones are left out. */
export function PollForm(props: PollFormProps) {
  const { draft, action, submitLabel, isChoiceFixed, onSubmit, onCancel, children } = props;
  const { question, single, options, change } = draft;
  const last = options.at(-1);
  const filled = draftedPoll(draft).options.length;
  // An emptied option keeps its votes if it is filled again, so it is no place for a new one.
  const hasSpare = last?.text === '' && !last.id;
  const rows = hasSpare || filled >= pollLimits.maxOptions ? options : [...options, { text: '' }];
  const words = rows.map(({ text }) => text.trim());
  const problems = words.map((text, at) => {
    if (text === '') return undefined;
    if (words.indexOf(text) < at) return t('messages.poll.repeated');
    const isExtra = words.slice(0, at).filter(Boolean).length >= pollLimits.maxOptions;
    return isExtra ? t('messages.poll.tooMany', { count: pollLimits.maxOptions }) : undefined;
  });
  const isReady = question.trim() !== '' && filled >= pollLimits.minOptions && !problems.some(Boolean);
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        if (isReady && !action.busy) onSubmit();
      }}
    >
      <TextField
        {...line}
        label={t('messages.poll.question')}
        maxLength={300}
        autoFocus
        value={question}
        onValue={(value) => change({ question: value })}
      />
      {rows.map((option, at) => (
        <TextField
          key={at}
          {...line}
          label={t('messages.poll.option', { number: at + 1 })}
          maxLength={100}
          value={option.text}
          problem={problems[at]}
          onValue={(text) => change({ options: rows.with(at, { ...option, text }) })}
        />
      ))}
      <label className={check.check}>
        <input
          type="checkbox"
          checked={!single}
          disabled={isChoiceFixed}
          onChange={() => change({ single: !single })}
        />
        {t('messages.poll.several')}
      </label>
      {children}
      {action.problem !== '' && <Notice look="bad">{action.problem}</Notice>}
      <div className={choice.choice}>
        <Button onClick={onCancel}>{t('common.cancel')}</Button>
        <Button type="submit" look="main" busy={action.busy} disabled={!isReady}>
          {submitLabel}
        </Button>
      </div>
    </form>
  );
}

const line = { dir: 'auto', autoComplete: 'off', enterKeyHint: 'next', onKeyDown: toNextField } as const;

/** Enter goes on from a filled field, so that it does not send half a poll. */
function toNextField({ currentTarget: field, nativeEvent: event }: KeyboardEvent<HTMLInputElement>): void {
  if (event.key !== 'Enter' || isConverting(event) || field.value === '') return;
  const all = [
    ...(field.form?.querySelectorAll<HTMLElement>('input:not([type=checkbox]), [type=submit]') ?? []),
  ];
  event.preventDefault();
  all[all.indexOf(field) + 1]?.focus();
}
