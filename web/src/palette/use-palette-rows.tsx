import { useEffect, useState } from 'react';
import type { ListedConversation } from '../../../src/client/conversations/conversation-list.js';
import { unreadText } from '../../../src/client/display-text/unread-text.js';
import type { People } from '../../../src/client/people.js';
import { serverClock } from '../../../src/client/transport/server-clock.js';
import { isEncrypted, isEncryptedDirect } from '../../../src/model/content/encryption.js';
import { useTrouble } from '../connection/connection-line.js';
import { pageMessages, t } from '../i18n/translate.js';
import { EncryptedMark } from '../model/conversations/encrypted-mark.js';
import { badgeCount, hasUnread, mentionsIn, standsOut } from '../model/conversations/listed.js';
import { isShown } from '../model/conversations/routes.js';
import { formatRoute, parseRoute, useRoute } from '../navigation/route.js';
import { StatusMark } from '../people/status-mark.js';
import { nameScorer, scores } from '../search/names/name-score.js';
import { PlaceIcon } from '../search/names/place-icon.js';
import { placeOfConversation, type Place } from '../search/names/places.js';
import { usePlaceSearch } from '../search/names/use-place-search.js';
import { useServiceRole } from '../session/service-role.js';
import { useChat, usePeople, useSession } from '../session/session-context.js';
import { SearchIcon } from '../ui/icons/icons.js';
import { classes } from '../ui/styles/classes.js';
import badges from '../ui/styles/unread-badge.module.css';
import { isolated } from '../ui/text/bidi-isolate.js';
import { useTranslatedKeywords } from './keywords.js';
import { matchScreens, type ScreenMatch } from './match-screens.js';
import type { PaletteRow } from './palette-row.js';
import { screensFor } from './screens.js';
import type { Command } from './use-commands.js';

type PaletteRows = {
  /** The best first. */
  readonly found: readonly PaletteRow[];
  /** Searches messages for the text, or lets the server see the text. */
  readonly last?: PaletteRow;
  /** The first row can be selected: the server is unlikely to bring a better one. */
  readonly isSure: boolean;
  /** Why rows are missing. */
  readonly note?: string;
};

/** Number of conversations in each section without a text. */
const few = 5;
/** Number of matches that become rows. Only some are shown. */
const mostMatches = 50;
/** No name is longer. */
const longestName = 64;
/** Milliseconds that Enter waits for the server. */
const timeout = 2_000;

/** Without a text: unread and recent conversations, then commands. After '>': commands and screens. Otherwise one ranked list. */
export function usePaletteRows(
  text: string,
  commands: readonly Command[],
  visited: readonly string[],
): PaletteRows {
  const me = useSession().saved.username;
  const { conversations } = useChat();
  const people = usePeople();
  const route = useRoute();
  const isOffline = useTrouble() !== undefined;
  const screens = screensFor(useServiceRole());
  const keywords = useTranslatedKeywords();
  const actionsCalled = (name: string) => [
    ...commandsCalled(commands, name),
    ...(name.length <= longestName ? matchScreens(screens, name, keywords).map(screenRow) : []),
  ];
  const isCommand = /^[>＞]/.test(text);
  const isName = text !== '' && !isCommand && text.length <= longestName;
  // Beside an encrypted conversation, the server gets only the exact text that the user has chosen to send.
  const [isPrivate] = useState('id' in route && isEncrypted(route.id));
  const [released, setReleased] = useState<string>();
  const isHeld = isPrivate && released !== text;
  const places = usePlaceSearch(isName ? text : undefined, isHeld);
  const [overdue, setOverdue] = useState<string>();
  useEffect(() => {
    const timer = setTimeout(() => setOverdue(text), timeout);
    return () => clearTimeout(timer);
  }, [text, isHeld]);

  if (text === '') {
    const now = serverClock.time();
    const others = conversations.filter((one) => !isShown(one, route) && one.section !== 'archive');
    const unread = others.filter((one) => standsOut(one, now));
    const urgentFirst = unread
      .toSorted((a, b) => Number(isPersonal(b)) - Number(isPersonal(a)))
      .slice(0, few);
    const seen = visited.map(parseRoute).flatMap((at) => others.find((one) => isShown(one, at)) ?? []);
    const recent = [...new Set([...seen, ...others])].filter((one) => !urgentFirst.includes(one));
    const rowsOf = (some: readonly ListedConversation[], section: string) =>
      some
        .flatMap((one) => placeOfConversation(one, people, me) ?? [])
        .map((place) => ({ ...rowOf(place, people), section }));
    const found = [
      ...rowsOf(urgentFirst, t('list.unreadView')),
      ...rowsOf(recent.slice(0, few), t('palette.recent')),
      ...commands.map((one) => ({ ...one, section: t('palette.commands') })),
    ];
    return { found, isSure: true };
  }
  if (isCommand) {
    const name = text.slice(1).trim();
    const found = name === '' ? commands : ranked(actionsCalled(name));
    return { found, isSure: true, ...(found.length === 0 && { note: t('palette.noCommand') }) };
  }
  const matches = [
    ...places.found.slice(0, mostMatches).map((place) => ({ ...rowOf(place, people), score: place.score })),
    ...(/^[@＠#＃]/.test(text) ? [] : actionsCalled(text)),
  ];
  const found = ranked(matches);
  if (isHeld) {
    const run = () => {
      setReleased(text);
      setOverdue(undefined);
    };
    const last = {
      key: 'server',
      icon: <SearchIcon size={16} />,
      label: t('palette.searchServer', { text: isolated(text) }),
      action: { run, staysOpen: true },
    };
    return { found, last, isSure: true, note: t('palette.held') };
  }
  const best = found[0]?.score ?? 0;
  const isSettled = !isName || places.answered || isOffline || overdue === text;
  const note = isOffline ? t('palette.offline') : places.answered ? places.people.problem : '';
  return {
    found,
    last: {
      key: 'search',
      icon: <SearchIcon size={16} />,
      label: t('palette.searchFor', { text: isolated(text) }),
      action: { route: { page: 'search', query: text } },
    },
    isSure: isSettled || best >= scores.prefix || (best > 0 && places.isComplete),
    note,
  };
}

/** A command ranks just below a person or a group that matches as well. */
function commandsCalled(commands: readonly Command[], text: string) {
  const scoreOf = nameScorer(text);
  return commands.flatMap((command) => {
    const score = scoreOf(command.label, ...(command.names ?? []));
    return score >= (command.isRisky ? scores.words : scores.letters + 1)
      ? [{ ...command, score: score - 1 }]
      : [];
  });
}

function screenRow({ screen: { name, area, Icon, route }, score, keyword }: ScreenMatch) {
  return {
    key: `>${formatRoute(route)}`,
    icon: <Icon size={16} />,
    label: pageMessages.format(name),
    note: [area && pageMessages.format(area), keyword && isolated(keyword)].filter(Boolean).join(' · '),
    action: { route },
    score,
  };
}

function ranked<Row extends { readonly score: number }>(rows: readonly Row[]): readonly Row[] {
  return rows.toSorted((a, b) => b.score - a.score);
}

function isPersonal(conversation: ListedConversation): boolean {
  return !conversation.group || isEncryptedDirect(conversation.id) || mentionsIn(conversation) > 0;
}

function rowOf(place: Place, people: People): PaletteRow {
  const { key, route, conversation } = place;
  const row = {
    key,
    icon: <PlaceIcon place={place} />,
    end: conversation && hasUnread(conversation) && <UnreadCount conversation={conversation} />,
    action: { route },
  };
  if (place.kind === 'group') {
    const { title, topic, joined } = place.group;
    return { ...row, label: title, note: topic, ...(!joined && { end: t('views.notJoined') }) };
  }
  const { username, isSelf } = place;
  const name = people.plainName(username);
  return {
    ...row,
    label: isSelf ? t('common.notes') : name,
    mark: isEncrypted(key) ? <EncryptedMark id={key} /> : <StatusMark username={username} />,
    note: isSelf || name !== username ? `@${username}` : '',
  };
}

/** The colors, and the count of a direct conversation, are those of the sidebar. */
function UnreadCount({ conversation }: { readonly conversation: ListedConversation }) {
  const unreadCount = badgeCount(conversation);
  const look = !isPersonal(conversation) && badges.quiet;
  return (
    <span className={classes(badges.badge, look)}>
      {unreadCount === 0 ? '•' : unreadText(unreadCount)}
      <span className="hidden-but-read"> {t('list.unread')}</span>
    </span>
  );
}
