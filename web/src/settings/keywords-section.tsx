import { useEffect, useMemo, useState } from 'react';
import { ClientError } from '../../../src/client/client-error.js';
import { ActivityClient } from '../../../src/client/rpc/activity-client.js';
import type { KeywordChange } from '../../../src/client/rpc/activity-client.js';
import { t } from '../i18n/translate.js';
import { useChat, useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { TextField } from '../ui/controls/text-field.js';
import { useAction } from '../ui/feedback/use-action.js';
import { Section } from '../ui/layout/section.js';
import styles from '../ui/styles/settings-row.module.css';

/** The words that notify the user like a mention. */
export function KeywordsSection() {
  const { keywords, update } = useKeywords();
  const [typed, setTyped] = useState('');
  const { problem, run } = useAction();
  const add = async (): Promise<void> => {
    const words = typed.split(/[,،、，]/).flatMap((word) => word.trim() || []);
    if (words.length > 0 && (await run(async () => update({ add: words }))))
      setTyped((now) => (now === typed ? '' : now));
  };
  return (
    <Section title={t('activity.keywords')} lead={t('activity.keywordsLead')}>
      {keywords.length > 0 && (
        <ul className={styles.list} aria-label={t('activity.keywords')}>
          {keywords.map((keyword) => (
            <li key={keyword} className={styles.row}>
              <bdi className={styles.text}>{keyword}</bdi>
              <Button
                aria-label={t('activity.removeKeyword', { keyword })}
                onClick={() => void run(async () => update({ remove: [keyword] }))}
              >
                {t('activity.remove')}
              </Button>
            </li>
          ))}
        </ul>
      )}
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void add();
        }}
      >
        <TextField
          label={t('activity.newKeyword')}
          hint={t('activity.keywordHint')}
          problem={problem === '' ? undefined : problem}
          autoComplete="off"
          value={typed}
          onValue={setTyped}
        />
      </form>
    </Section>
  );
}

function useKeywords(): {
  readonly keywords: readonly string[];
  readonly update: (change: KeywordChange) => Promise<void>;
} {
  const { model, session } = useSession();
  const client = useMemo(() => ActivityClient.of(session.client), [session]);
  const isConnected = useChat().connection.state === 'connected';
  const [keywords, setKeywords] = useState<readonly string[]>([]);
  useEffect(() => {
    if (!isConnected) return undefined;
    let request = new AbortController();
    const load = (): void => {
      request.abort();
      request = new AbortController();
      const { signal } = request;
      client.keywords({ signal }).then(setKeywords, (error: unknown) => {
        // Older servers have no keywords. An attempt to add one shows the reason.
        if (!signal.aborted && !(error instanceof ClientError)) throw error;
      });
    };
    load();
    const end = model.on(({ type }) => {
      if (type === 'keywordsChanged' || type === 'resync') load();
    });
    return () => {
      end();
      request.abort();
    };
  }, [client, model, isConnected]);
  return { keywords, update: async (change) => setKeywords(await client.updateKeywords(change)) };
}
