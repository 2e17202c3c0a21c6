import { useCallback } from 'react';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import { ColouredCode } from '../../ui/syntax/coloured-code.js';
import { useTokens } from '../../ui/syntax/use-tokens.js';
import { placeOf, type FileInMessage } from '../transfer/file-source.js';
import { t } from '../../i18n/translate.js';
import styles from './text-file.module.css';
import { useFileClient } from '../transfer/use-file-client.js';

/** Most bytes of a text that are shown. */
const most = 300_000;

/** The beginning of a text file, with syntax colours by its ending. Nothing in it is run. */
export function TextFile({ file: viewed }: { readonly file: FileInMessage }) {
  const calls = useFileClient();
  const { conversationId, seq, file } = viewed;
  const load = useCallback(
    async (signal: AbortSignal) => {
      const place = placeOf({ file, conversationId, seq });
      const decoder = new TextDecoder();
      let [text, bytes] = ['', 0];
      for await (const part of calls.download({ place }, { signal })) {
        const shown = part.subarray(0, most - bytes);
        text += decoder.decode(shown, { stream: true });
        bytes += shown.length;
        if (bytes >= most) break;
      }
      return text;
    },
    [calls, file, conversationId, seq],
  );
  const { value, problem } = useLoaded(load);
  const tokens = useTokens(value ?? '', file.name);
  return (
    <div className={styles.sheet} aria-busy={value === undefined && problem === ''}>
      {problem !== '' && <p role="alert">{problem}</p>}
      <pre className={styles.text} tabIndex={0} dir="auto">
        <ColouredCode text={value ?? ''} tokens={tokens} />
      </pre>
      {file.size > most && <p className={styles.note}>{t('files.onlyBeginning')}</p>}
    </div>
  );
}
