import type { ReactNode } from 'react';
import { personIn } from '../../../../src/client/rules/conversation-names.js';
import { nameMatcher } from '../../../../src/client/rules/name-match.js';
import type { Profile } from '../../../../src/client/types.js';
import { useChat, usePeople, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { CompassIcon, PeopleIcon } from '../../ui/icons/icons.js';
import type { Route } from '../../navigation/route.js';
import { useVirtualList } from '../../ui/layout/use-virtual-list.js';
import { useFoundGroups } from '../../groups/use-found-groups.js';
import { bareName } from '../../people/name-search.js';
import { t } from '../../i18n/translate.js';
import styles from './people-results.module.css';
import { groupResult, personResult, ResultLink } from './result.js';
import type { Result } from './result.js';
import { useSuggested } from './use-suggested.js';
import { useMoreNearEnd, usePeopleSearch } from '../../people/use-name-search.js';
import type { Search } from '../../people/use-name-search.js';

const rowHeight = 60;

/** Number of latest conversations whose people come first. */
const recent = 40;
/** Number of groups and of people above found messages. */
const mostAbove = { groups: 2, people: 3 };

export type PeopleFound = {
  readonly results: readonly Result[];
  /** The first person or group. Undefined if nobody was found. */
  readonly first: Route | undefined;
  /** Number of people and groups that have been loaded. */
  readonly count: number;
  /** Whether some of them are left out. */
  readonly isCut: boolean;
  readonly search: Search<Profile>;
};

/**
 * People and groups that match the typed text; everybody without a text, and nobody for undefined. `isWhole`: otherwise,
 * there are only a few, because messages follow.
 */
export function usePeopleResults(query: string | undefined, isWhole: boolean): PeopleFound {
  const { saved } = useSession();
  const search = usePeopleSearch(query, 0, true);
  const partners = usePartners(query);
  const ids = new Set(partners.map(({ accountId }) => accountId));
  const people =
    query === undefined ? [] : [...partners, ...search.found.filter(({ accountId }) => !ids.has(accountId))];
  // An @ stands before people only.
  const isPerson = /^[@＠]/.test(query ?? '');
  const groups = useFoundGroups(isPerson ? '' : (query ?? ''));
  const name = bareName(query ?? '').toLowerCase();
  const isExact = ({ username }: Profile) => username.toLowerCase() === name;
  const exact = people.filter(isExact);
  const others = people.filter((one) => !isExact(one));
  const most = isWhole ? { groups: groups.length, people: people.length } : mostAbove;
  const found = [
    ...exact.map((one) => personResult(one, saved.accountId)),
    ...groups.slice(0, most.groups).map(groupResult),
    ...others.slice(0, most.people - exact.length).map((one) => personResult(one, saved.accountId)),
  ];
  const count = people.length + groups.length;
  const suggestions = useSuggestions(search.found, query === '');
  return {
    results: query === '' ? [...ways(), ...withSuggestions(found, suggestions, saved.accountId)] : found,
    first: found[0]?.route,
    count,
    isCut: found.length < count,
    search,
  };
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

/** Those with whom the user has talked lately come before others with such a name. */
function usePartners(query = ''): readonly Profile[] {
  const { conversations } = useChat();
  const people = usePeople();
  if (query === '') return [];
  const matches = nameMatcher(query);
  return conversations.slice(0, recent).flatMap((conversation) => {
    const username = personIn(conversation);
    const profile = username === undefined ? undefined : people.called(username);
    return profile && matches(profile) ? [profile] : [];
  });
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
    <nav aria-label={t('finding.peopleAndGroups')} aria-busy={loading}>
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
    key: 'new group',
    route: { page: 'new' },
    face: (
      <span className={styles.way}>
        <PeopleIcon />
      </span>
    ),
    name: t('common.newGroup'),
    note: t('finding.newGroupNote'),
  },
  {
    key: 'open groups',
    route: { page: 'groups' },
    face: (
      <span className={styles.way}>
        <CompassIcon />
      </span>
    ),
    name: t('finding.openGroups'),
    note: t('finding.openGroupsNote'),
  },
];
