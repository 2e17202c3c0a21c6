import { useEffect, useRef, useState, type ReactNode } from 'react';
import type { CompareEmoji, ComparedEmoji } from '../../../../src/client/encryption/approval.js';
import type { Encryption } from '../../../../src/client/encryption/encryption.js';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import choice from '../../ui/styles/choice.module.css';
import styles from '../keys.module.css';
import { useKeyAction } from './use-key-action.js';

type Side = (encryption: Encryption, compare: CompareEmoji, signal: AbortSignal) => Promise<void>;
type Question = { readonly emoji: readonly ComparedEmoji[]; readonly answer: (matches: boolean) => void };

/** One side of an approval. `view`: undefined unless it is running. Closing the dialog cancels it. */
export function useApproval(waitingText: string): {
  /** Resolves with whether the device was approved. */
  readonly start: (side: Side) => Promise<boolean>;
  readonly view: ReactNode;
  readonly problem: string;
} {
  const { busy, problem, run } = useKeyAction();
  const [step, setStep] = useState<Question | 'answered'>();
  const running = useRef<AbortController>(undefined);
  useEffect(() => () => running.current?.abort(), []);
  const compare: CompareEmoji = async (emoji) => {
    const matches = await new Promise<boolean>((answer) => setStep({ emoji, answer }));
    setStep('answered');
    return matches;
  };
  const start = async (side: Side) => {
    const { signal } = (running.current = new AbortController());
    let isApproved = false;
    setStep(undefined);
    await run(async (encryption) => {
      try {
        await side(encryption, compare, signal);
        isApproved = true;
      } catch (error) {
        if (!signal.aborted) throw error;
      }
    });
    return isApproved;
  };
  const view =
    typeof step === 'object' ? (
      <Comparison {...step} />
    ) : (
      <>
        <p role="status">{step ? t('keys.waitingForOther') : waitingText}</p>
        <PaneLoading />
        <div className={choice.choice}>
          <Button onClick={() => running.current?.abort()}>{t('common.cancel')}</Button>
        </div>
      </>
    );
  return { start, view: busy ? view : undefined, problem };
}

function Comparison({ emoji, answer }: Question) {
  const names = t('keys.emojiNames').split(',');
  return (
    <>
      <p role="status">{t('keys.compare')}</p>
      {/* The same order on both devices, whatever their languages. */}
      <ol className={styles.emoji} dir="ltr" aria-label={t('keys.compareEmoji')}>
        {emoji.map(({ symbol, name, index }, place) => (
          <li key={place}>
            <span className={styles.symbol} aria-hidden="true">
              {symbol}
            </span>
            {names.length === 64 ? names[index]?.trim() : name}
          </li>
        ))}
      </ol>
      <div className={choice.choice}>
        <Button onClick={() => answer(false)}>{t('keys.noMatch')}</Button>
        <Button look="main" onClick={() => answer(true)}>
          {t('keys.match')}
        </Button>
      </div>
    </>
  );
}
