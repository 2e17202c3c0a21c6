import { useState } from 'react';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import { classes } from '../../ui/styles/classes.js';
import parts from '../schedules/shifts/parts.module.css';

export type Problem = {
  readonly text: string;
  /** An alert gets no further here. */
  readonly isSerious?: boolean;
  /** Undefined if this user can't fix it. */
  readonly fix?: { readonly label: string; readonly run: () => void } | undefined;
};

/** Further problems are behind a button. */
const most = 4;

/** Broken links with their fixes, the serious ones first. */
export function ProblemList({ problems }: { readonly problems: readonly Problem[] }) {
  const [showsAll, setShowsAll] = useState(false);
  if (problems.length === 0) return null;
  const sorted = problems.toSorted((a, b) => Number(!a.isSerious) - Number(!b.isSerious));
  return (
    <ul className={parts.warnings} aria-label={t('paths.brokenLinks')}>
      {sorted.slice(0, showsAll ? undefined : most).map(({ text, isSerious, fix }) => (
        <li key={text} className={classes(parts.warning, isSerious && parts.serious)}>
          <p>{text}</p>
          {fix && <Button onClick={fix.run}>{fix.label}</Button>}
        </li>
      ))}
      {problems.length > most && (
        <li>
          <button
            type="button"
            className={parts.more}
            aria-expanded={showsAll}
            onClick={() => setShowsAll(!showsAll)}
          >
            {showsAll
              ? t('schedules.fewerWarnings')
              : t('schedules.moreWarnings', { count: problems.length - most })}
          </button>
        </li>
      )}
    </ul>
  );
}
