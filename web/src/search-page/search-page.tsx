import { useEffect, useRef, useState } from 'react';
import { isEncrypted } from '../../../src/model/content/encryption.js';
import { useTrouble } from '../connection/connection-line.js';
import { t } from '../i18n/translate.js';
import { useConversations } from '../model/conversations/use-conversations.js';
import { go } from '../navigation/route.js';
import { EncryptedHint } from '../search/messages/encrypted-hint.js';
import { useChat, useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { TextField } from '../ui/controls/text-field.js';
import { hasKeys } from '../ui/input/focus.js';
import { isConverting } from '../ui/input/typing.js';
import { conversationIn } from '../search/filters/filters.js';
import { OnlyJoinedChoice } from '../search/filters/only-joined.js';
import { hitRoute, joinedIds, keyOf } from '../search/messages/message-results.js';
import { missingNote } from '../search/messages/missing-note.js';
import { revealHit } from '../search/messages/reveal-hit.js';
import { useMessageSearch } from '../search/messages/use-message-search.js';
import { ListFooter, ListItems, ListPage, ListScroller } from '../conversation/lists/list-page.js';
import { SearchIcon } from '../ui/icons/icons.js';
import { EmptyState } from '../ui/layout/empty-state.js';
import { SearchResult } from './search-result.js';
import styles from './search-page.module.css';

const pageSize = 20;

/** The result that was opened last, by the session's model. Back returns to it. */
const opened = new WeakMap<object, { readonly query: string; readonly at: number }>();

/** The messages that a query finds, latest first. */
export function SearchPage({ query }: { readonly query: string }) {
  const { model } = useSession();
  const { conversations } = useChat();
  const [text, setText] = useState(query);
  const scoped = conversationIn(query, conversations);
  const search = useMessageSearch({ ...scoped, pageSize });
  const { hits, hasMore, loading, answered, problem, loadMore } = search;
  const places = useConversations(joinedIds(hits));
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
    list.current?.querySelectorAll<HTMLElement>('[data-context]')[Math.min(wanted, hits.length - 1)]?.focus();
    setWanted(undefined);
    // `loadMore` changes with each rendering.
  }, [wanted, answered, loading, hits.length, hasMore, problem]);

  const isNothing = query !== '' && answered && hits.length === 0 && note === undefined;
  const found =
    hits.length === 0
      ? t('search.nothingFound')
      : t('search.found', { what: t('search.messages', { count: hits.length, orMore: hasMore }) });
  return (
    <ListPage title={t('app.search')}>
      <form
        className={styles.form}
        onSubmit={(event) => {
          event.preventDefault();
          setWanted(0);
          go({ page: 'search', query: text.trim() });
        }}
      >
        <TextField
          type="search"
          label={t('search.query')}
          maxLength={500}
          autoFocus={hasKeys()}
          value={text}
          onValue={(next) => {
            setText(next);
            setWanted(undefined);
          }}
          onKeyDown={(event) => {
            if (event.key !== 'ArrowDown' || isConverting(event.nativeEvent)) return;
            event.preventDefault();
            setWanted(0);
          }}
        />
        <div className={styles.below}>
          <p role="status" className={query === '' || isNothing ? 'hidden-but-read' : styles.note}>
            {query !== '' && (note ?? (answered ? found : t('search.searching')))}
          </p>
          <OnlyJoinedChoice />
        </div>
      </form>
      <ListScroller>
        {query === '' && (
          <EmptyState icon={<SearchIcon size={24} />} title={t('empty.search')} text={t('search.syntax')} />
        )}
        {isNothing && (
          <EmptyState
            icon={<SearchIcon size={24} />}
            title={t('empty.noResults', { query })}
            text={`${t('search.fewerWords')} ${t('search.syntax')}`}
          />
        )}
        <ListItems ref={list} aria-busy={loading || !answered}>
          {hits.map((hit, at) => (
            <SearchResult
              key={keyOf(hit)}
              hit={hit}
              conversation={places.get(hit.message.conversationId)}
              route={hitRoute(hit, conversations)}
              onChosen={() => {
                opened.set(model, { query, at });
                revealHit(hit);
              }}
            />
          ))}
        </ListItems>
        {query !== '' && answered && !isEncrypted(scoped.conversationId) && <EncryptedHint />}
        {answered && hasMore && (
          <ListFooter>
            <Button
              busy={loading}
              onClick={() => {
                if (problem === '') setWanted(hits.length);
                else loadMore();
              }}
            >
              {problem === '' ? t('search.more') : t('common.tryAgain')}
            </Button>
          </ListFooter>
        )}
      </ListScroller>
    </ListPage>
  );
}
