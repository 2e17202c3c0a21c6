import {
  useEffect,
  useEffectEvent,
  useId,
  useRef,
  useState,
  type ClipboardEvent,
  type KeyboardEvent,
} from 'react';
import { isBot } from '../../../src/client/display-text/people-text.js';
import { suggestedTeams } from '../../../src/client/input/name-suggestions.js';
import { t } from '../i18n/translate.js';
import { forNames, isConverting } from '../ui/input/typing.js';
import { ChosenPeople } from './chosen-people.js';
import { bareName } from './name-search.js';
import { NameSuggestions } from './name-suggestions.js';
import styles from './people-picker.module.css';
import { nameSeparator, typedNames } from './typed-names.js';
import { usePeopleSearch } from './use-name-search.js';
import { useTeams } from './use-teams.js';

type PeopleFieldProps = {
  readonly label: string;
  readonly hint?: string | undefined;
  /** Usernames, and teams with `@` before their names. */
  readonly defaultValue?: readonly string[];
  /** Includes a name that is only typed so far, so that sending the form can't lose it. */
  readonly onValue: (names: readonly string[]) => void;
};

/** The people picker as one field of a form. It also takes teams, and lists people only while it is used. */
export function PeopleField({ label, hint, defaultValue = [], onValue }: PeopleFieldProps) {
  const id = useId();
  const field = useRef<HTMLInputElement>(null);
  const [chosen, setChosen] = useState(defaultValue);
  const [text, setText] = useState('');
  const [isOpen, setIsOpen] = useState(false);
  const [wasUsed, setWasUsed] = useState(false);
  // Enter was pressed before the results were there.
  const [entered, setEntered] = useState(false);
  const query = text.trim().slice(0, forNames.maxLength);
  const { found, answered } = usePeopleSearch(wasUsed ? query : undefined);
  const teams = useTeams();
  const schedules = teams.flatMap(({ name, isSchedule }) => (isSchedule ? [`@${name}`] : []));
  const read = (typed: string) => typedNames(typed, { people: found, teams: teams.map(({ name }) => name) });
  const names = [
    ...suggestedTeams(bareName(query), teams).map(({ name }) => `@${name}`),
    ...found.map(({ username }) => username).filter((name) => !isBot(name)),
  ].filter((name) => !chosen.includes(name));
  const exact = names.find((name) => bareName(name).toLowerCase() === bareName(query).toLowerCase());
  const offered = exact === undefined ? names : [exact, ...names.filter((name) => name !== exact)];

  const change = (next: readonly string[], rest = '') => {
    const all = [...new Set(next)];
    setChosen(all);
    setText(rest);
    setEntered(false);
    setIsOpen(rest.trim() !== '');
    onValue([...new Set([...all, ...read(rest)])]);
  };
  const takeFirst = useEffectEvent(() =>
    change([...chosen, ...(offered.length > 0 ? offered.slice(0, 1) : read(text))]),
  );
  useEffect(() => {
    if (entered && answered) takeFirst();
  }, [entered, answered]);
  const onText = (typed: string) => {
    const parts = typed.split(nameSeparator);
    const rest = parts.pop() ?? '';
    change([...chosen, ...read(parts.join())], rest.trimStart());
  };
  const onPaste = (event: ClipboardEvent) => {
    const pasted = event.clipboardData.getData('text');
    if (text !== '' || !nameSeparator.test(pasted)) return;
    // The field would turn line breaks into spaces.
    event.preventDefault();
    change([...chosen, ...read(pasted)]);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (isConverting(event.nativeEvent)) return;
    if (event.key === 'Enter' && query !== '') {
      event.preventDefault();
      setEntered(true);
    } else if (event.key === 'Backspace' && text === '') change(chosen.slice(0, -1));
    else if (event.key === 'ArrowDown') setIsOpen(true);
  };
  return (
    <div className={styles.picker} data-own-field>
      <label htmlFor={id} className={styles.label}>
        {label}
      </label>
      <NameSuggestions
        field={field}
        query={query}
        schedules={schedules}
        names={isOpen ? offered : []}
        onPick={(name) => change([...chosen, name])}
        onDismiss={() => setIsOpen(false)}
      >
        <ChosenPeople
          id={id}
          chosen={chosen}
          schedules={schedules}
          field={field}
          onPaste={onPaste}
          onKeyDown={onKeyDown}
          onRemove={(name) =>
            change(
              chosen.filter((one) => one !== name),
              text,
            )
          }
          aria-autocomplete="list"
          aria-describedby={hint === undefined ? undefined : `${id}-hint`}
          placeholder={chosen.length === 0 ? t('finding.searchName') : ''}
          value={text}
          onChange={({ target }) => onText(target.value)}
          onFocus={() => setWasUsed(true)}
          onClick={() => setIsOpen(true)}
          onBlur={() => setIsOpen(false)}
        />
      </NameSuggestions>
      {hint !== undefined && (
        <p id={`${id}-hint`} className={styles.hint}>
          {hint}
        </p>
      )}
    </div>
  );
}
