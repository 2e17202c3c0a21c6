import { memo, type ReactNode } from 'react';
import styles from './coloured-code.module.css';
import type { Token } from './tokenizer.js';

type ColouredCodeProps = {
  readonly text: string;
  readonly tokens: readonly Token[];
  /** Where the text begins in the code that the tokens describe. */
  readonly offset?: number;
};

export const ColouredCode = memo(function ColouredCode({ text, tokens, offset = 0 }: ColouredCodeProps) {
  const parts: ReactNode[] = [];
  let at = 0;
  for (const { from, to, scope } of tokens) {
    if (to <= offset) continue;
    const start = Math.max(0, from - offset);
    if (start >= text.length) break;
    parts.push(
      text.slice(at, start),
      <span key={from} className={styles.token} data-scope={scope}>
        {text.slice(start, to - offset)}
      </span>,
    );
    at = to - offset;
  }
  return [...parts, text.slice(at)];
});
