import { useEffect, useState, type KeyboardEvent } from 'react';
import { parseSearch } from '../../../src/client/input/search-query.js';
import { isEncrypted } from '../../../src/model/content/encryption.js';
import { useTrouble } from '../connection/connection-line.js';
import { EncryptedHint } from './messages/encrypted-hint.js';
import { MissingPeople } from './people/missing-people.js';
import { PeopleResults, usePeopleResults } from './people/people-results.js';
import { useChat } from '../session/session-context.js';
import { announce } from '../ui/feedback/announcer.js';
import { moveFocus } from '../ui/input/move-focus.js';
import { SearchIcon } from '../ui/icons/icons.js';
import { formatRoute, go, useRoute } from '../navigation/route.js';
import { FilterButtons, type Begin } from './filters/filter-buttons.js';
import { FilterMenu } from './filters/filter-menu.js';
import { conversationIn, queryOf, withFilters, withoutFilters, type FilterName } from './filters/filters.js';
import { OnlyJoinedChoice } from './filters/only-joined.js';
import { MessageResults } from './messages/message-results.js';
import { searchField } from './filters/search-field.js';
import { t } from '../i18n/translate.js';
import styles from './search-panel.module.css';
import type { TypedSearch } from './filters/typed-search.js';
import { useMessageSearch } from './messages/use-message-search.js';
import { useTypedFilter } from './filters/use-typed-filter.js';

const pageSize = 20;
/** No name is longer. */
const longestName = 64;

type SearchPanelProps = {
  readonly search: TypedSearch;
  /** Enter was pressed, which opens the page of results, unless the text names a person or a group. */
  readonly entered: boolean;
  /** Called once `entered` was handled. */
  readonly onAnswered: () => void;
  readonly onChange: (search: TypedSearch) => void;
  /** A person, a group or the page of results was chosen, which ends the search. After a message, it stays for the next one. */
  readonly onChosen: () => void;
};

/** What is found for the typed text: people and groups, then messages. Without a text, shows everybody. */
export function SearchPanel({ search, entered, onAnswered, onChange, onChosen }: SearchPanelProps) {
  const { conversations } = useChat();
  const typed = useTypedFilter(search, onChange);
  // A filter at the cursor counts too if it names an encrypted conversation, so that the words stay on the device.
  const all = queryOf(search, undefined);
  const isOnDevice = isEncrypted(conversationIn(all, conversations).conversationId);
  const query = isOnDevice ? all : queryOf(search, typed);
  const isNamed = search.filters.length === 0 && !typed && !isOnDevice && query.length <= longestName;
  const name = isNamed ? query : undefined;
  // Beside an encrypted conversation, the words are probably about it, and its `in:` may be typed last.
  const route = useRoute();
  const openId = 'id' in route ? route.id : undefined;
  const hasPlace = parseSearch(query).some(({ type, isNegated }) => type === 'in' && !isNegated);
  const isHeld = isEncrypted(openId) && query !== '' && !hasPlace;
  const place = isHeld ? { query, conversationId: openId } : conversationIn(query, conversations);
  const messages = useMessageSearch({ ...place, pageSize });
  const [begun, setBegun] = useState<Begin>();
  // The text for which all people are shown.
  const [whole, setWhole] = useState<string>();
  const isWhole = whole === name || name === '';
  const people = usePeopleResults(name, isWhole, isHeld);

  const isAnswered = messages.answered && (name === undefined || people.answered);
  const { hits } = messages;
  const count = people.count + hits.length;
  const isNothing = isAnswered && count === 0 && query !== '' && messages.problem === '';
  const hasNobody = !people.search.hasMore || !people.search.answered;

  const isOffline = useTrouble() !== undefined;
  const isDecided = name === undefined || people.answered || isOffline;
  const enteredHash = formatRoute(people.named ?? { page: 'search', query });
  useEffect(() => {
    if (!entered) return;
    const { filters, text } = withoutFilters(search, undefined);
    if (text !== search.text) onChange({ filters, text });
    else if (!isDecided) return;
    else if (query !== '') {
      location.hash = enteredHash;
      onChosen();
    }
    onAnswered();
    // The callbacks can change with each rendering.
  }, [entered, isDecided, enteredHash]);

  const found = countText(people.count, hits.length, messages.hasMore);
  useEffect(() => {
    if (isAnswered && query !== '') announce(found);
  }, [isAnswered, query, found]);

  const begin = (filter: FilterName, by: Begin) => {
    const words = search.text.trimEnd();
    onChange({ ...search, text: `${words}${words && ' '}${filter}:` });
    setBegun(by);
    searchField()?.focus();
  };
  const add = (filter: string) => {
    const text = typed ? search.text.slice(0, typed.start) + search.text.slice(typed.end) : search.text;
    onChange({ filters: withFilters(search.filters, [filter]), text: text.trimStart() });
    setBegun(undefined);
    searchField()?.focus();
  };
  return (
    <>
      {typed && (
        <FilterMenu
          key={`${typed.name} ${typed.start}`}
          typed={typed}
          begun={begun}
          onPick={(filter) => add(typed.operator + filter)}
        />
      )}
      <div className={styles.panel} data-side-list tabIndex={-1} onKeyDown={onKeyDown}>
        <FilterButtons onBegin={begin} onAdd={add} />
        {name !== undefined && (
          <PeopleResults found={people} isWhole={isWhole} onWhole={() => setWhole(name)} onChosen={onChosen}>
            {isNothing && hasNobody && (
              <div className={styles.note}>
                <p className={styles.title}>{t('search.nothingFound')}</p>
                <p>{t('search.fewerLetters')}</p>
                <p className={styles.syntax}>{t('search.syntax')}</p>
                <MissingPeople />
              </div>
            )}
          </PeopleResults>
        )}
        {isNothing && !isNamed && (
          <div className={styles.note}>
            <p className={styles.title}>{t('search.nothingFound')}</p>
            <p>{t('search.fewerWords')}</p>
            <p className={styles.syntax}>{t('search.syntax')}</p>
          </div>
        )}
        {query !== '' && (
          <div className={styles.messages}>
            <button
              type="button"
              className={styles.all}
              onClick={() => {
                go({ page: 'search', query });
                onChosen();
              }}
            >
              <SearchIcon size={16} />
              {t('search.openPage')}
            </button>
            <OnlyJoinedChoice />
          </div>
        )}
        {query !== '' && <MessageResults search={messages} />}
        {query !== '' && isAnswered && !isOnDevice && <EncryptedHint isHeld={isHeld} />}
        {!isAnswered && count === 0 && <Waiting />}
      </div>
    </>
  );
}

/** Appears only if the answer takes some time. */
function Waiting() {
  return (
    <div className={styles.waiting} role="status">
      <span className={styles.spinner} aria-hidden="true" />
      <span className="hidden-but-read">{t('search.searching')}</span>
    </div>
  );
}

function onKeyDown(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
  event.preventDefault();
  const moved = moveFocus(event.currentTarget, 'a', event.key === 'ArrowDown' ? 1 : -1);
  if (!moved && event.key === 'ArrowUp') searchField()?.focus();
}

/** What a search has found, for screen readers. */
function countText(people: number, messages: number, hasMore: boolean): string {
  if (people + messages === 0) return t('search.nothingFound');
  const named = t('search.people', { count: people });
  const said = t('search.messages', { count: messages, orMore: hasMore });
  if (people > 0 && messages > 0)
    return t('search.found', { what: t('search.both', { people: named, messages: said }) });
  return t('search.found', { what: people > 0 ? named : said });
}
