import { useSyncExternalStore } from 'react';
import { Observable } from '../../../../src/client/async/observable.js';
import { shownText, sourceOf, type MarkupNode } from '../../../../src/client/markup/markup-node.js';
import { localStore } from '../../browser/page-storage.js';
import { classes } from '../../ui/styles/classes.js';
import { ColouredCode } from '../../ui/syntax/coloured-code.js';
import { useTokens } from '../../ui/syntax/use-tokens.js';
import { copyText } from '../../ui/feedback/copy-text.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { CopyIcon, WrapIcon } from '../../ui/icons/icons.js';
import { t } from '../../i18n/translate.js';
import styles from './code-block.module.css';
import { HorizontalScroller } from './horizontal-scroller.js';

type CodeBlockProps = {
  readonly language: string;
  /** What is shown: in a folded message, maybe only the beginning of `code`. */
  readonly parts: readonly MarkupNode[];
  readonly code?: string;
};

const wrapKey = 'holdfast/wrap-code';
let wrapsCode = localStore.getItem(wrapKey) === 'true';
const wrapping = new Observable(() => wrapsCode);
/** Shorter lines fit on a phone. */
const longLine = /^.{30}/m;

function toggleWrapping(): void {
  wrapsCode = !wrapsCode;
  localStore.setItem(wrapKey, String(wrapsCode));
  wrapping.changed();
}

/** A block of code. Long lines scroll or wrap, as the reader has chosen for all blocks. */
export function CodeBlock({ language, parts, code = shownText(parts) }: CodeBlockProps) {
  const wraps = useSyncExternalStore(wrapping.subscribe, wrapping.getSnapshot);
  const tokens = useTokens(code, language);
  const canWrap = longLine.test(code);
  let end = 0;
  const content = parts.map((node, at) => {
    const text = sourceOf([node]);
    if (node.kind === 'mark')
      return (
        <span key={at} hidden>
          {text}
        </span>
      );
    end += text.length;
    return (
      <span key={at}>
        <ColouredCode text={text} tokens={tokens} offset={end - text.length} />
      </span>
    );
  });
  return (
    <div className={styles.block} dir="ltr">
      {(language !== '' || canWrap) && (
        <span className={styles.language} data-tool>
          {language}
        </span>
      )}
      <HorizontalScroller label={t('messages.code')} className={styles.wide}>
        <pre className={classes(styles.code, wraps && styles.wrapped)}>
          <code>{content}</code>
        </pre>
      </HorizontalScroller>
      <div className={styles.tools} data-tool>
        {canWrap && (
          <IconButton label={t('messages.wrapCode')} aria-pressed={wraps} onClick={toggleWrapping}>
            <WrapIcon size={16} />
          </IconButton>
        )}
        <IconButton label={t('messages.copyCode')} tabIndex={-1} onClick={() => void copyText(code)}>
          <CopyIcon size={16} />
        </IconButton>
      </div>
    </div>
  );
}
