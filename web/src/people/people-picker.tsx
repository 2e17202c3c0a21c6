import { useEffect, useEffectEvent, useRef, useState, type KeyboardEvent } from 'react';
import { useChat, usePeople, useSession } from '../session/session-context.js';
import { isBot } from '../../../src/client/display-text/people-text.js';
import { personIn } from '../../../src/client/rules/conversation-names.js';
import { nameMatcher } from '../../../src/client/rules/name-match.js';
import { Avatar } from './avatar.js';
import { classes } from '../ui/styles/classes.js';
import { hasKeys } from '../ui/input/focus.js';
import { CheckIcon } from '../ui/icons/icons.js';
import { moveFocus } from '../ui/input/move-focus.js';
import { forNames, isConverting } from '../ui/input/typing.js';
import { useVirtualList } from '../ui/layout/use-virtual-list.js';
import { choosable } from './choosable.js';
import { ChosenPeople } from './chosen-people.js';
import { FullName } from './full-name.js';
import { t } from '../i18n/translate.js';
import { bareName } from './name-search.js';
import styles from './people-picker.module.css';
import { TeamChoices } from './team-choices.js';
import { useMoreNearEnd, usePeopleSearch } from './use-name-search.js';

const rowHeight = 48;

type PeoplePickerProps = {
  readonly label: string;
  readonly chosen: readonly string[];
  readonly onChosen: (chosen: readonly string[]) => void;
  readonly autoFocus?: boolean;
  /** The user can be chosen, too. */
  readonly withSelf?: boolean;
  /**
   * Usernames that can't be chosen, for example because they are members already. They are only found by
   * their names, and marked.
   */
  readonly already?: ReadonlySet<string> | undefined;
  /** The only usernames to choose from. Default: everyone in the workspace. */
  readonly among?: readonly string[];
};

const nobody: ReadonlySet<string> = new Set();

/**
 * Lets the user choose people. People from the user's conversations come first. Enter chooses the first
 * result.
 */
export function PeoplePicker(props: PeoplePickerProps) {
  const { label, chosen, onChosen, autoFocus = false, already = nobody, among } = props;
  const { saved } = useSession();
  const self = props.withSelf ? '' : saved.username;
  const { conversations } = useChat();
  const people = usePeople();
  const [query, setQuery] = useState('');
  // Enter was pressed before the results were there.
  const [entered, setEntered] = useState(false);
  // The part before a comma that stands for nobody. Names can contain commas.
  const [unclear, setUnclear] = useState('');
  const [, part = '', rest = ''] = /^([^,;]*[^,;\s])\s*[,;]\s*(.*)$/.exec(query) ?? [];
  const isListed = part !== '' && part !== unclear;
  const sought = isListed ? part : query.trim();
  const search = usePeopleSearch(among ? undefined : sought.slice(0, forNames.maxLength));
  const { found, hasMore, problem } = search;
  const [answered, loading] = among ? [true, false] : [search.answered, search.loading];
  const field = useRef<HTMLInputElement>(null);
  const known =
    query === '' ? conversations.flatMap((one) => personIn(one) ?? []).filter((name) => !isBot(name)) : [];
  const matches = nameMatcher(bareName(sought));
  const all = among?.filter(
    (username) => sought === '' || matches({ username, displayName: people.plainName(username) }),
  ) ?? [...known, ...found.map(({ username }) => username)];
  const { names, nobody: why } = choosable(all, { already, self, isSearch: query !== '' });
  const { list, height, rows, styleOf } = useVirtualList(names.length, rowHeight);
  // The rows leave out some of those who were found.
  useMoreNearEnd(search, (rows.at(-1) ?? -1) + found.length - names.length);
  const isWhole = !hasMore || found.length === 0 || problem !== '';

  const toggle = (name: string) => {
    onChosen(chosen.includes(name) ? chosen.filter((one) => one !== name) : [...chosen, name]);
    setQuery('');
  };
  const addAll = (members: readonly string[]) => {
    const isOffered = (name: string) =>
      name !== self && !already.has(name) && (among?.includes(name) ?? true);
    onChosen([...new Set([...chosen, ...members.filter(isOffered)])]);
    setQuery('');
    field.current?.focus();
  };
  const takeFirst = useEffectEvent(() => {
    const first = names.find((name) => !already.has(name));
    if (first !== undefined) toggle(first);
  });
  /** Of several names with commas between them, takes the first one if it is clear. */
  const takeListed = useEffectEvent(() => {
    const typed = bareName(part).toLowerCase();
    const shown = (name: string) => people.plainName(name).toLowerCase();
    const only =
      isWhole && names.length === 1 ? names.find((name) => !shown(name).startsWith(`${typed},`)) : undefined;
    const who = names.find((name) => [name.toLowerCase(), shown(name)].includes(typed)) ?? only;
    if (who === undefined) {
      setUnclear(part);
      return;
    }
    if (!already.has(who) && !chosen.includes(who)) onChosen([...chosen, who]);
    setQuery(rest);
  });
  useEffect(() => {
    if (!answered) return;
    if (isListed) takeListed();
    else if (entered) {
      setEntered(false);
      takeFirst();
    }
  }, [entered, answered, isListed, query]);
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    if (isConverting(event.nativeEvent)) return;
    if (event.key === 'Enter' && query !== '') {
      event.preventDefault();
      setEntered(true);
    } else if (event.key === 'Backspace' && query === '') onChosen(chosen.slice(0, -1));
    else if (event.key === 'ArrowDown') {
      event.preventDefault();
      event.currentTarget.closest('[data-own-field]')?.querySelector<HTMLElement>('[data-picked]')?.focus();
    }
  };

  return (
    <div className={styles.picker} data-own-field>
      <p className={styles.label} aria-hidden="true">
        {label}
      </p>
      <ChosenPeople
        chosen={chosen}
        onRemove={toggle}
        field={field}
        aria-label={label}
        placeholder={chosen.length === 0 ? t('finding.typeName') : ''}
        autoFocus={autoFocus && hasKeys()}
        value={query}
        onChange={(event) => {
          setQuery(event.target.value);
          setEntered(false);
        }}
        onKeyDown={onKeyDown}
      />
      <TeamChoices query={query} onChosen={addAll} />
      <ul
        ref={list}
        className={styles.rows}
        style={{ height }}
        aria-label={t('finding.toChoose')}
        onKeyDown={(event) => onListKey(event, field.current)}
      >
        {rows.map((at) => {
          const name = names[at];
          if (name === undefined) return null;
          const isChosen = chosen.includes(name);
          return (
            <li key={name} className={styles.row} style={styleOf(at)}>
              <label className={styles.person}>
                <Avatar name={people.nameOf(name)} of={name} size="small" />
                <FullName username={name} className={styles.name} />
                {already.has(name) ? (
                  <span className={styles.already}>{t('finding.inGroup')}</span>
                ) : (
                  <>
                    <input
                      type="checkbox"
                      data-picked
                      className="hidden-but-read"
                      checked={isChosen}
                      onChange={() => toggle(name)}
                    />
                    <span className={classes(styles.check, isChosen && styles.checked)}>
                      {isChosen && <CheckIcon size={15} />}
                    </span>
                  </>
                )}
              </label>
            </li>
          );
        })}
      </ul>
      {names.length === 0 && answered && !loading && isWhole && (
        <p className={styles.none}>{problem === '' ? why : problem}</p>
      )}
    </div>
  );
}

/** The up and down keys move through the list. Letters go to the search field. */
function onListKey(event: KeyboardEvent<HTMLElement>, field: HTMLElement | null): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    event.preventDefault();
    const moved = moveFocus(event.currentTarget, '[data-picked]', event.key === 'ArrowDown' ? 1 : -1);
    if (!moved && event.key === 'ArrowUp') field?.focus();
  } else if (event.key.length === 1 && event.key !== ' ') field?.focus();
}
