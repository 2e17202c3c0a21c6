import { useEffect, useRef, useState } from 'react';
import type { KeyboardEvent } from 'react';
import { useTrouble } from '../connection/connection-line.js';
import { PageHeader } from '../connection/page-header.js';
import { t } from '../i18n/translate.js';
import { useConversations } from '../model/conversations/use-conversations.js';
import { go } from '../navigation/route.js';
import { useChat, useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { TextField } from '../ui/controls/text-field.js';
import { hasKeys } from '../ui/input/focus.js';
import { moveFocus } from '../ui/input/move-focus.js';
import { isConverting } from '../ui/input/typing.js';
import page from '../ui/styles/page.module.css';
import { conversationIn } from './filters/filters.js';
import { HitInContext } from './messages/hit-in-context.js';
import { hitRoute, keyOf } from './messages/message-results.js';
import { missingNote } from './messages/missing-note.js';
import { revealHit } from './messages/reveal-hit.js';
import { useMessageSearch } from './messages/use-message-search.js';
import styles from './search-page.module.css';

const pageSize = 20;

/** The result that was opened last, by the session's model. Back returns to it. */
const opened = new WeakMap<object, { readonly query: string; readonly at: number }>();

/** The messages that a query finds, latest first, each between its neighbours. */
export function SearchPage({ query }: { readonly query: string }) {
  const { model } = useSession();
  const { conversations } = useChat();
  const [text, setText] = useState(query);
  const search = useMessageSearch({ ...conversationIn(query, conversations), pageSize });
  const { hits, hasMore, loading, answered, problem, loadMore } = search;
  const places = useConversations(hits.map(({ message }) => message.conversationId));
  const note = missingNote(search, useTrouble() !== undefined);
  const list = useRef<HTMLUListElement>(null);
  // Index of the result that gets the focus once it is loaded.
  const [wanted, setWanted] = useState<number | undefined>(() => {
    const last = opened.get(model);
    return last?.query === query ? last.at : 0;
  });
  useEffect(() => {
    if (wanted === undefined || !answered || loading) return;
    if (wanted >= hits.length && hasMore && problem === '') {
      loadMore();
      return;
    }
    list.current?.querySelectorAll('a')[Math.min(wanted, hits.length - 1)]?.focus();
    setWanted(undefined);
    // `loadMore` changes with each rendering.
  }, [wanted, answered, loading, hits.length, hasMore, problem]);

  const found =
    hits.length === 0
      ? t('search.nothingFound')
      : t('search.found', { what: t('search.messages', { count: hits.length, orMore: hasMore }) });
  return (
    <div className={page.page}>
      <PageHeader title={t('app.search')} />
      <div className={styles.scroller} onKeyDown={onKeyDown}>
        <div className={styles.column}>
          <form
            onSubmit={(event) => {
              event.preventDefault();
              setWanted(0);
              go({ page: 'search', query: text.trim() });
            }}
          >
            <TextField
              type="search"
              label={t('search.query')}
              hint={t('search.syntax')}
              maxLength={500}
              autoFocus={hasKeys()}
              value={text}
              onValue={(next) => {
                setText(next);
                setWanted(undefined);
              }}
            />
          </form>
          <p role="status" className={styles.note}>
            {query !== '' &&
              (search.isSupported
                ? (note ?? (answered ? found : t('search.searching')))
                : t('search.unsupported'))}
          </p>
          <ul ref={list} className={styles.hits} aria-busy={loading || !answered}>
            {hits.map((hit, at) => (
              <li key={keyOf(hit)}>
                <HitInContext
                  hit={hit}
                  conversation={places.get(hit.message.conversationId)}
                  route={hitRoute(hit, conversations)}
                  onChosen={() => {
                    opened.set(model, { query, at });
                    revealHit(hit);
                  }}
                />
              </li>
            ))}
          </ul>
          {answered && hasMore && (
            <Button
              busy={loading}
              onClick={() => {
                if (problem === '') setWanted(hits.length);
                else loadMore();
              }}
            >
              {problem === '' ? t('search.more') : t('common.tryAgain')}
            </Button>
          )}
        </div>
      </div>
    </div>
  );
}

function onKeyDown(event: KeyboardEvent<HTMLElement>): void {
  if (event.altKey || event.ctrlKey || event.metaKey || isConverting(event.nativeEvent)) return;
  if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
  if (moveFocus(event.currentTarget, 'input, a, button', event.key === 'ArrowDown' ? 1 : -1))
    event.preventDefault();
}
