import { useLayoutEffect, type ComponentProps, type RefObject } from 'react';
import { t } from '../i18n/translate.js';
import { usePeople } from '../session/session-context.js';
import { CloseIcon, OnCallIcon, PeopleIcon } from '../ui/icons/icons.js';
import { forNames } from '../ui/input/typing.js';
import { Avatar } from './avatar.js';
import styles from './people-picker.module.css';

type ChosenPeopleProps = Omit<ComponentProps<'input'>, 'ref'> & {
  /** Usernames, and teams with `@` before their names. */
  readonly chosen: readonly string[];
  /** Those of `chosen` that are on-call schedules. */
  readonly schedules?: readonly string[];
  readonly onRemove: (name: string) => void;
  readonly field: RefObject<HTMLInputElement | null>;
};

/** The box of a picker: a chip for each chosen name, and the text field for the next one. */
export function ChosenPeople({ chosen, schedules = [], onRemove, field, ...input }: ChosenPeopleProps) {
  const { nameOf } = usePeople();
  // On phones, the chosen names are in one line.
  const newest = chosen.at(-1);
  useLayoutEffect(() => {
    const line = field.current?.parentElement;
    if (line) line.scrollLeft = line.scrollWidth;
  }, [newest, field]);
  return (
    <div className={styles.box} onClick={() => field.current?.focus()}>
      {chosen.map((name) => {
        const isTeam = name.startsWith('@');
        return (
          <button key={name} type="button" className={styles.chip} onClick={() => onRemove(name)}>
            {isTeam ? (
              <TeamSign isSchedule={schedules.includes(name)} />
            ) : (
              <Avatar name={nameOf(name)} of={name} size="tiny" />
            )}
            <span className="hidden-but-read">{t('finding.remove')} </span>
            <bdi>{isTeam ? name : nameOf(name)}</bdi>
            <CloseIcon size={13} />
          </button>
        );
      })}
      {/* A pasted list can be long. */}
      <input ref={field} className={styles.input} {...forNames} maxLength={undefined} {...input} />
    </div>
  );
}

/** Stands where a person has a picture. */
export function TeamSign({ isSchedule }: { readonly isSchedule: boolean }) {
  return (
    <span className={styles.team}>{isSchedule ? <OnCallIcon size={15} /> : <PeopleIcon size={15} />}</span>
  );
}
