import type { ReactNode } from 'react';
import type { Profile } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { CompassIcon, PeopleIcon, PlusIcon } from '../../ui/icons/icons.js';
import type { Route } from '../../navigation/route.js';
import { useVirtualList } from '../../ui/layout/use-virtual-list.js';
import { scores } from '../names/name-score.js';
import { usePlaceSearch } from '../names/use-place-search.js';
import { t } from '../../i18n/translate.js';
import styles from './people-results.module.css';
import { encryptedResult, groupResult, personResult, ResultLink, type Result } from './result.js';
import { useSuggested } from './use-suggested.js';
import { useMoreNearEnd, type Search } from '../../people/use-name-search.js';

const rowHeight = 46;

/** Number of people and groups above found messages. */
const mostAbove = 4;

export type PeopleFound = {
  readonly results: readonly Result[];
  /** The person or group that the text names: exactly, or after an @ or #. */
  readonly named: Route | undefined;
  /** The server has responded to the text. */
  readonly answered: boolean;
  /** Number of people and groups that have been loaded. */
  readonly count: number;
  /** Whether some of them are left out. */
  readonly isCut: boolean;
  readonly search: Search<Profile>;
};

/**
 * People and groups that match the typed text; everybody without a text, and nobody for undefined. `isWhole`: otherwise,
 * there are only a few, because messages follow. `isOnDevice`: see `usePlaceSearch`.
 */
export function usePeopleResults(
  query: string | undefined,
  isWhole: boolean,
  isOnDevice = false,
): PeopleFound {
  const me = useSession().saved.accountId;
  const people = usePeople();
  const { found, answered, people: search } = usePlaceSearch(query, isOnDevice);
  const suggestions = useSuggestions(search.found, query === '');
  if (query === '' || query === '@') {
    const everybody = search.found.map((one) => personResult(one, me));
    const results = query === '' ? [...ways(), ...withSuggestions(everybody, suggestions, me)] : everybody;
    return { results, named: undefined, answered, count: everybody.length, isCut: false, search };
  }
  const shown = isWhole ? found : found.slice(0, mostAbove);
  const results = shown.flatMap((place) => {
    if (place.kind === 'group') return [groupResult(place.group, place.isPrivate)];
    const profile = people.called(place.username);
    if (!profile) return [];
    return [isEncrypted(place.key) ? encryptedResult(profile, place.key) : personResult(profile, me)];
  });
  const [first] = found;
  const isNamed = first && (first.score >= scores.exact || /^[@＠#＃]/.test(query ?? ''));
  const named = isNamed ? first.route : undefined;
  return { results, named, answered, count: found.length, isCut: shown.length < found.length, search };
}

/** Number of suggested people. */
const few = 5;

/** People to talk to, as results that say why. */
function useSuggestions(found: readonly Profile[], wanted: boolean): readonly Result[] {
  const { saved } = useSession();
  const people = usePeople();
  return useSuggested(found, wanted)
    .slice(0, few)
    .flatMap((one) => {
      const profile = found.find(({ accountId }) => accountId === one.accountId) ?? people.of(one.accountId);
      return profile ? [personResult(profile, saved.accountId, one)] : [];
    });
}

/** Puts the suggested people after the notes, which come first. */
function withSuggestions(
  found: readonly Result[],
  suggestions: readonly Result[],
  me: string,
): readonly Result[] {
  const keys = new Set(suggestions.map(({ key }) => key));
  const notes = found.filter(({ key }) => key === me);
  return [...notes, ...suggestions, ...found.filter(({ key }) => key !== me && !keys.has(key))];
}

type PeopleResultsProps = {
  readonly found: PeopleFound;
  /** Whether all people are shown, and more are loaded when scrolling. */
  readonly isWhole: boolean;
  readonly onWhole: () => void;
  readonly onChosen: () => void;
  /** Shown below the list. */
  readonly children?: ReactNode;
};

/** The list of people and groups. Choosing one opens the conversation. */
export function PeopleResults(props: PeopleResultsProps) {
  const { found, isWhole, onWhole, onChosen, children } = props;
  const { results, search, isCut } = found;
  const { hasMore, loading, problem, loadMore } = search;
  const { list, height, rows, styleOf } = useVirtualList(results.length, rowHeight);
  useMoreNearEnd(search, isWhole ? rows.at(-1) : undefined);
  return (
    <nav aria-label={t('finding.peopleAndGroups')} aria-busy={!found.answered}>
      <ul ref={list} className={styles.rows} style={{ height }}>
        {rows.map((at) => {
          const result = results[at];
          if (!result) return null;
          return (
            <li key={result.key} className={styles.row} style={styleOf(at)}>
              <ResultLink result={result} onChosen={onChosen} />
            </li>
          );
        })}
      </ul>
      {problem !== '' && <p className={styles.note}>{problem}</p>}
      {isCut ? (
        <button type="button" className={styles.whole} onClick={onWhole}>
          {t('finding.morePeople')}
        </button>
      ) : (
        hasMore &&
        search.answered &&
        !loading &&
        (search.found.length === 0 || problem !== '') && (
          <div className={styles.note}>
            <Button onClick={() => loadMore()}>{t('finding.lookFurther')}</Button>
          </div>
        )
      )}
      {children}
    </nav>
  );
}

/** Actions that involve several people. */
const ways = (): readonly Result[] => [
  {
    key: 'new message',
    route: { page: 'compose' },
    face: <PeopleIcon size={16} />,
    name: t('newMessage.several'),
    note: t('newMessage.severalNote'),
  },
  {
    key: 'new group',
    route: { page: 'new' },
    face: <PlusIcon size={16} />,
    name: t('common.newGroup'),
    note: t('finding.newChannelNote'),
  },
  {
    key: 'open groups',
    route: { page: 'groups' },
    face: <CompassIcon size={16} />,
    name: t('finding.openGroups'),
    note: t('finding.openGroupsNote'),
  },
];
