import { Popover } from 'radix-ui';
import type { ReactNode, RefObject } from 'react';
import { t } from '../i18n/translate.js';
import { usePeople } from '../session/session-context.js';
import { SuggestionMenu } from '../ui/menus/suggestion-menu.js';
import suggestion from '../ui/menus/suggestion-menu.module.css';
import { Avatar } from './avatar.js';
import { TeamSign } from './chosen-people.js';
import { FullName } from './full-name.js';
import styles from './people-picker.module.css';

type NameSuggestionsProps = {
  readonly field: RefObject<HTMLInputElement | null>;
  readonly query: string;
  /** Usernames, and teams with `@` before their names. Empty: the menu is closed. */
  readonly names: readonly string[];
  /** Those of `names` that are on-call schedules. */
  readonly schedules?: readonly string[];
  /** Lists each team once with each of these notes. `onPick` gets the chosen one. */
  readonly teamNotes?: readonly string[] | undefined;
  readonly onPick: (name: string, note?: string) => void;
  readonly onDismiss: () => void;
  /** Contains the field. */
  readonly children: ReactNode;
};

const mostShown = 6;

/** A menu of people and teams below a form's field. It floats, so that the form's buttons stay where they are. */
export function NameSuggestions({
  names,
  schedules = [],
  teamNotes,
  onPick,
  children,
  ...menu
}: NameSuggestionsProps) {
  const { nameOf } = usePeople();
  const choices = names.flatMap((name): readonly (readonly [name: string, note?: string])[] =>
    teamNotes && name.startsWith('@') ? teamNotes.map((note) => [name, note]) : [[name]],
  );
  const options = choices.slice(0, mostShown).map(([name, note]) => ({
    name: note === undefined ? name : `${name} ${note}`,
    pick: () => onPick(name, note),
    view: name.startsWith('@') ? (
      <>
        <TeamSign isSchedule={schedules.includes(name)} />
        <bdi>{name}</bdi>
        {schedules.includes(name) && <span className={suggestion.note}>{t('teams.schedule')}</span>}
        {note !== undefined && <span className={suggestion.note}>{note}</span>}
      </>
    ) : (
      <>
        <Avatar name={nameOf(name)} of={name} size="tiny" />
        <FullName username={name} className={styles.name} />
      </>
    ),
  }));
  const keepFocus = (event: Event) => event.preventDefault();
  return (
    <Popover.Root open={options.length > 0}>
      <Popover.Anchor>{children}</Popover.Anchor>
      <Popover.Portal>
        <Popover.Content
          role="presentation"
          tabIndex={undefined}
          className={styles.suggestions}
          align="start"
          sideOffset={4}
          collisionPadding={8}
          onOpenAutoFocus={keepFocus}
          onCloseAutoFocus={keepFocus}
          onEscapeKeyDown={menu.onDismiss}
        >
          <SuggestionMenu
            {...menu}
            label={t('finding.toChoose')}
            options={options}
            onPick={(picked) => options.find(({ name }) => name === picked)?.pick()}
            isPlaced
          />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}
