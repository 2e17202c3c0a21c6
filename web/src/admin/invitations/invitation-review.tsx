import { useEffect, useRef, useState } from 'react';
import languages from '../../../../locales/languages.json' with { type: 'json' };
import {
  isInvited,
  type IgnoredColumn,
  type InviteResult,
  type SkippedEntry,
} from '../../../../src/client/mail/invitation-client.js';
import { language } from '../../i18n/language.js';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import { RadioGroup } from '../../ui/controls/radio-group.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { GroupChoice, type ChosenGroup } from '../group-choice.js';
import styles from './invitations.module.css';
import { StatusQuestions, type StatusChoice } from './status-questions.js';
import { useInvitations } from './use-invitations.js';

export type Reviewed = {
  /** The last ones are for the skipped entries that have a `person`, in their order. */
  readonly results: readonly InviteResult[];
  readonly skipped: readonly SkippedEntry[];
  readonly ignoredColumns: readonly IgnoredColumn[];
};

/** What the admin chooses in the review. It outlasts the review, so that a corrected list is invited in the same way. */
export type ReviewChoices = {
  readonly role: (typeof roles)[number];
  readonly groups: readonly ChosenGroup[];
  readonly language: string;
  readonly statuses: ReadonlyMap<string, StatusChoice>;
};

export function defaultChoices(): ReviewChoices {
  return { role: 'member', groups: [], language: language === 'de' ? 'de' : 'en', statuses: new Map() };
}

type InvitationReviewProps = Reviewed & {
  readonly canSend: boolean;
  readonly unaddressed: number;
  readonly choices: ReviewChoices;
  readonly onChoices: (choices: ReviewChoices) => void;
  readonly onBack: () => void;
  readonly onSent: (count: number) => void;
};

type Line = readonly [who: string, what: string];

const roles = ['member', 'guest'] as const;
/** Lines of a list that are shown at first. */
const firstLines = 100;

/** Shows who will be invited and who won't, and sends the invitations. */
export function InvitationReview({
  results: checked,
  skipped,
  ignoredColumns,
  canSend,
  unaddressed,
  choices,
  onChoices,
  onBack,
  onSent,
}: InvitationReviewProps) {
  const client = useInvitations();
  const { role, groups } = choices;
  const choose = (part: Partial<ReviewChoices>) => onChoices({ ...choices, ...part });
  const { busy, problem, run } = useAction();
  const top = useRef<HTMLDivElement>(null);
  useEffect(() => top.current?.focus(), []);
  const choiceFor = (status = '') => choices.statuses.get(status) ?? 'skip';
  const statuses = skipped.flatMap(({ person, status = '' }) => (person ? status : []));
  const certain = checked.length - statuses.length;
  const results = checked.flatMap((one, i) => {
    const choice = i < certain ? 'include' : choiceFor(statuses[i - certain]);
    return choice === 'skip' ? [] : choice === 'guest' ? { ...one, guest: true } : one;
  });
  const people = results.filter(isInvited);
  const count = people.length;
  const hasNew = people.some(({ outcome }) => outcome === 'new');
  const unmatched = unaddressed - people.filter(({ outcome }) => outcome === 'claim').length;
  const others: Line[] = [
    ...skipped.filter(({ person, status }) => !person || choiceFor(status) === 'skip').map(skippedLine),
    ...results.filter((one) => !isInvited(one)).map(lineOf),
  ];
  const send = async () => {
    const options = {
      guest: role === 'guest',
      groups: groups.map(({ id }) => id),
      language: choices.language,
    };
    const sent = await client.invite({ ...options, people, addressOnly: !canSend });
    onSent(sent.filter(isInvited).length);
  };
  return (
    <div ref={top} tabIndex={-1} className={styles.fields}>
      <StatusQuestions
        statuses={statuses}
        choices={choices.statuses}
        onChoices={(next) => choose({ statuses: next })}
      />
      {count === 0 && statuses.length === 0 && <Notice look="warn">{t('invite.nobody')}</Notice>}
      <Lines
        title={canSend ? t('invite.willInvite', { count }) : t('invite.willSave', { count })}
        lines={people.map(lineOf)}
      />
      <Lines title={t('invite.willSkip', { count: others.length })} lines={others} />
      <Lines
        title={t('invite.ignoredColumns', { count: ignoredColumns.length })}
        lines={ignoredColumns.map(columnLine)}
      />
      {hasNew && unmatched > 0 && <Notice look="warn">{t('invite.secondAccount')}</Notice>}
      {hasNew && (
        <RadioGroup
          label={t('invite.role')}
          value={role}
          onValue={(next) => choose({ role: next })}
          hint={people.some((one) => one.guest) ? t('invite.guestsStay') : undefined}
          options={roles.map((one) => [one, t(`admin.roles.${one}`)])}
        />
      )}
      {canSend && count > 0 && (
        <>
          <GroupChoice
            label={t('admin.groups')}
            value={groups}
            onValue={(next) => choose({ groups: next })}
            hint={role === 'guest' ? t('admin.setup.guestGroups') : t('admin.setup.memberGroups')}
          />
          <RadioGroup
            label={t('invite.language')}
            value={choices.language}
            onValue={(next) => choose({ language: next })}
            options={[
              ['en', languages.en.name],
              ['de', languages.de.name],
            ]}
          />
        </>
      )}
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <div className={styles.buttons}>
        {count > 0 && (
          <Button look="main" busy={busy} onClick={() => void run(send)}>
            {canSend ? t('invite.send', { count }) : t('invite.save', { count })}
          </Button>
        )}
        <Button disabled={busy} onClick={onBack}>
          {t('invite.back')}
        </Button>
      </div>
    </div>
  );
}

function lineOf({ address, name, username, guest, outcome }: InviteResult): Line {
  const what =
    guest && outcome === 'new' ? t('invite.newGuest') : t(`invite.outcomes.${outcome}`, { username });
  return [name === '' ? address : `${name} <${address}>`, what];
}

function columnLine({ number, title, example }: IgnoredColumn): Line {
  const place = t('invite.column', { number });
  return title === '' ? [place, t('invite.columnExample', { example })] : [title, place];
}

export function skippedLine({ line, text, reason, status }: SkippedEntry): Line {
  const why = t(`invite.skipped.${reason}`, { line });
  return [text, status === undefined ? why : `${why} (${status})`];
}

export function Lines({ title, lines }: { readonly title: string; readonly lines: readonly Line[] }) {
  const [showsAll, setShowsAll] = useState(false);
  if (lines.length === 0) return null;
  return (
    <div className={styles.lines}>
      <p className={styles.title}>{title}</p>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls */}
      <ul aria-label={title} tabIndex={0}>
        {lines.slice(0, showsAll ? undefined : firstLines).map(([who, what], i) => (
          <li key={i}>
            <bdi>{who}</bdi>
            <span>{what}</span>
          </li>
        ))}
      </ul>
      {!showsAll && lines.length > firstLines && (
        <Button onClick={() => setShowsAll(true)}>{t('invite.showAll', { count: lines.length })}</Button>
      )}
    </div>
  );
}
