import { useId } from 'react';
import type { EscalationPath } from '../../../../src/client/integrations/escalation-path-client.js';
import { repeatsText } from '../../conversation/urgent/rules-summary.js';
import { t } from '../../i18n/translate.js';
import { ChannelLink } from '../../maintenance/channel-link.js';
import { Button } from '../../ui/controls/button.js';
import { StatusLabel } from '../../ui/layout/status-row.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import styles from './escalation.module.css';
import { PathChain } from './path-chain.js';
import { verdictText } from './path-text.js';
import { ProblemList } from './problem-list.js';
import { problemsOf, type Reader } from './problems.js';
import { hasBrokenLink, verdictOf } from './verdict.js';

type PathCardProps = {
  readonly path: EscalationPath;
  readonly reader: Reader;
  /** The path may have changed since it was loaded. */
  readonly isStale: boolean;
};

const tones = {
  nobody: 'bad',
  held: 'warn',
  notification: 'warn',
  broken: 'warn',
  phone: 'good',
  withheld: 'quiet',
  posts: 'quiet',
} as const;

/** One channel: whose phone would ring, the way there, and what is broken. */
export function PathCard({ path, reader, isStale }: PathCardProps) {
  const id = useId();
  const verdict = verdictOf(path);
  // A phone that rings only as a fallback is no reason for a green label.
  const state = (verdict === 'phone' || verdict === 'withheld') && hasBrokenLink(path) ? 'broken' : verdict;
  const problems = problemsOf(path, reader);
  const notes = [
    ...(path.shared === undefined ? [] : [t('policies.uses', { name: isolated(path.shared) })]),
    ...(path.repeats === undefined ? [] : [repeatsText(path)]),
    ...(path.stages.some(({ reach }) => reach === 'withheld') ? [t('paths.withheld')] : []),
  ];
  return (
    <section className={styles.card} aria-labelledby={id}>
      <div className={styles.head}>
        <div className={styles.title}>
          <h3 id={id}>
            <ChannelLink of={path} />
          </h3>
          <StatusLabel tone={isStale && state === 'phone' ? 'quiet' : tones[state]}>
            {t(`paths.states.${state}`)}
          </StatusLabel>
        </div>
        {!path.archived && (
          <Button onClick={reader.editPolicy}>
            {t(path.owner ? 'paths.editPolicy' : 'paths.viewPolicy')}
          </Button>
        )}
        <p className={styles.verdict}>{verdictText(path, reader.nameOf)}</p>
      </div>
      <PathChain path={path} />
      {notes.length > 0 && path.stages.length > 0 && <p className={styles.note}>{notes.join(' ')}</p>}
      <ProblemList problems={problems} />
      {!path.archived && problems.some(({ fix }) => !fix) && (
        <p className={styles.note}>{t('paths.askChannelOwner')}</p>
      )}
    </section>
  );
}
