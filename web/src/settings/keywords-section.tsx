import { useState } from 'react';
import { typedList } from '../../../src/client/input/typed-list.js';
import { ActivityClient, type KeywordChange } from '../../../src/client/rpc/activity-client.js';
import { t } from '../i18n/translate.js';
import { useSession } from '../session/session-context.js';
import { useLiveList, type ListSource } from '../session/use-live-list.js';
import { Button } from '../ui/controls/button.js';
import { TextField } from '../ui/controls/text-field.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { Section } from '../ui/layout/section.js';
import { BellIcon } from '../ui/icons/icons.js';
import { EmptyState } from '../ui/layout/empty-state.js';
import styles from '../ui/styles/settings-row.module.css';

const keywordList: ListSource<string> = {
  load: async (client, signal) => ActivityClient.of(client).keywords({ signal }),
  changed: 'keywordsChanged',
};

/** The words that notify the user like a mention. */
export function KeywordsSection() {
  const { client } = useSession().session;
  const { items: keywords, problem: unloaded, list } = useLiveList(keywordList);
  const update = async (change: KeywordChange): Promise<void> => {
    const updated = await ActivityClient.of(client).updateKeywords(change);
    list?.set(updated);
  };
  const [typed, setTyped] = useState('');
  const { problem, run } = useAction();
  const add = async (): Promise<void> => {
    const words = typedList(typed);
    if (words.length > 0 && (await run(async () => update({ add: words }))))
      setTyped((now) => (now === typed ? '' : now));
  };
  return (
    <Section title={t('activity.keywords')} lead={t('activity.keywordsLead')}>
      {unloaded !== '' && <Notice look="bad">{unloaded}</Notice>}
      {keywords?.length === 0 && (
        <EmptyState icon={<BellIcon />} title={t('empty.keywords')} text={t('empty.keywordsText')} isInline />
      )}
      {keywords && keywords.length > 0 && (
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
