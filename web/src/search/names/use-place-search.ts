import type { Profile } from '../../../../src/client/types.js';
import { useOpenGroups } from '../../groups/use-found-groups.js';
import { bareName } from '../../people/name-search.js';
import { usePeopleSearch, type Search } from '../../people/use-name-search.js';
import { useChat, usePeople, useSession } from '../../session/session-context.js';
import { useDirectory } from './directory.js';
import { nameScorer } from './name-score.js';
import { placeOfConversation, placeOfGroup, placeOfPerson, type Place } from './places.js';

export type FoundPlace = Place & { readonly score: number };

export type PlaceSearch = {
  /** The best match first. Empty without a text. */
  readonly found: readonly FoundPlace[];
  /** The server has responded to this text. */
  readonly answered: boolean;
  /** All people and open groups were matched on this device, so the server is unlikely to know a better one. */
  readonly isComplete: boolean;
  /** The server's search for people, which has everybody for an empty text. */
  readonly people: Search<Profile>;
};

/** Within a level of `scores`, the user's own conversations come first. */
const ownBonus = 3;

/**
 * Finds people and groups by name: among the user's conversations, in the cached directory and on the server. An @ before
 * the text finds only people, and a # only groups. `query`: undefined for no search. `isOnDevice`: no server
 * gets the text.
 */
export function usePlaceSearch(query: string | undefined, isOnDevice = false): PlaceSearch {
  const me = useSession().saved.username;
  const { conversations } = useChat();
  const known = usePeople();
  const directory = useDirectory();
  const name = bareName(query ?? '');
  const wanted = { person: !/^[#＃]/.test(query ?? ''), group: !/^[@＠]/.test(query ?? '') };
  const asked = isOnDevice ? undefined : query;
  const people = usePeopleSearch(wanted.person ? asked : undefined, 0, true);
  const groups = useOpenGroups(wanted.group && name !== '' ? asked : undefined);
  const answered =
    isOnDevice || ((!wanted.person || people.answered) && (!wanted.group || name === '' || groups.answered));
  const state = { answered, isComplete: directory.isComplete, people };
  if (name === '') return { ...state, found: [] };

  const candidates = [
    ...conversations.flatMap((one) => placeOfConversation(one, known, me) ?? []),
    ...[...people.found, ...directory.people].map((one) => placeOfPerson(one, me)),
    ...[...groups.found, ...directory.groups].map((one) => placeOfGroup(one)),
  ];
  // Servers also match wildcards. What they find for a letter or two within a name is only noise.
  const isTelling = name.length > 2 || /[*?]/.test(name);
  const confirmed = new Set([
    ...(isTelling && people.answered ? people.found.map((one) => placeOfPerson(one, me).key) : []),
    ...(isTelling && groups.answered ? groups.found.map(({ id }) => id) : []),
  ]);
  const scoreOf = nameScorer(name);
  const found = new Map<string, FoundPlace>();
  for (const place of candidates) {
    if (!wanted[place.kind] || found.has(place.key)) continue;
    const score = scoreOf(...place.names) || Number(confirmed.has(place.key));
    if (score > 0) found.set(place.key, { ...place, score: score + (place.conversation ? ownBonus : 0) });
  }
  return { ...state, found: [...found.values()].sort((a, b) => b.score - a.score) };
}
