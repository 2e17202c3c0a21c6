import { useCallback, useState } from 'react';
import type { NewOverride, Schedule, ShiftPart } from '../../../../../src/client/rpc/on-call-client.js';
import { fieldValue, timeOfField } from '../../../../../src/platform/time/device-clock.js';
import { hour } from '../../../../../src/platform/time/durations.js';
import { t } from '../../../i18n/translate.js';
import { bareName } from '../../../people/name-search.js';
import { PersonField } from '../../../people/person-field.js';
import { useTeamClient } from '../../../people/use-teams.js';
import { usePeople, useSession } from '../../../session/session-context.js';
import { Button } from '../../../ui/controls/button.js';
import { SelectField } from '../../../ui/controls/select-field.js';
import { TextField } from '../../../ui/controls/text-field.js';
import { useAction } from '../../../ui/feedback/use-action.js';
import { useLoaded } from '../../../ui/feedback/use-loaded.js';
import { FormDialog } from '../../../ui/layout/form-dialog.js';
import styles from './parts.module.css';
import { zoneNote } from './shift-text.js';
import { canOverlap, standInsOf } from './stand-ins.js';
import { useMinute } from '../../../ui/time/use-minute.js';

/** The period with which the dialog opens, and the person who has it now. */
export type OverrideStart = { readonly [Key in keyof ShiftPart]?: ShiftPart[Key] | undefined };

type OverrideDialogProps = {
  readonly schedule: Schedule;
  readonly start: OverrideStart;
  readonly onSave: (shift: NewOverride) => Promise<void>;
  readonly onClose: () => void;
};

const lengths = [1, 8, 24] as const;

/** Puts anybody on call for any period. */
export function OverrideDialog({ schedule, start: given, onSave, onClose }: OverrideDialogProps) {
  const me = useSession().saved.username;
  const { nameOf } = usePeople();
  const now = useMinute();
  const teamClient = useTeamClient();
  const [teams] = useState(schedule.teams);
  const members = useLoaded(
    useCallback(async (signal: AbortSignal) => teamClient.expand(teams, { signal }), [teamClient, teams]),
  ).value;
  // A deleted team stays as a name.
  const people = [...new Set([...standInsOf(schedule, me), ...(members ?? [])])].filter(
    (name) => !teams.includes(name),
  );
  const isShared = canOverlap(schedule);
  const [replaces, setReplaces] = useState(isShared ? (given.username ?? '') : '');
  const offered = people.filter((name) => name !== (isShared ? replaces : given.username));
  const [wanted, setChosen] = useState(offered[0] ?? '');
  const chosen = wanted === '' || offered.includes(wanted) ? wanted : (offered[0] ?? '');
  const [typed, setTyped] = useState('');
  const first = Math.max(now, given.start ?? now);
  const [from, setFrom] = useState(fieldValue(first));
  const [until, setUntil] = useState(fieldValue(given.end ?? first + 24 * hour));
  const { busy, problem, run } = useAction();
  // A field can't say which of the two hours is meant when clocks go back.
  const timeOf = (text: string, exact?: number) =>
    exact !== undefined && text === fieldValue(exact) ? exact : timeOfField(text);
  const [start, end] = [timeOf(from, first), timeOf(until, given.end)];
  const isReversed = end <= Math.max(start, now);
  const save = async () => {
    if (isReversed) return;
    const override = {
      username: chosen || bareName(typed.trim()),
      start,
      end,
      ...(replaces !== '' && { replaces }),
    };
    if (await run(async () => onSave(override))) onClose();
  };
  return (
    <FormDialog
      title={t('schedules.overrideOf', { name: schedule.name })}
      description={t('schedules.overrideLead')}
      confirm={t('schedules.addOverride')}
      busy={busy}
      problem={problem}
      onSubmit={() => void save()}
      onClose={onClose}
    >
      <SelectField
        label={t('schedules.who')}
        value={chosen}
        options={[...offered.map((name) => [name, nameOf(name)] as const), ['', t('schedules.someoneElse')]]}
        onValue={setChosen}
      />
      {chosen === '' && (
        <PersonField
          label={t('common.name')}
          hint={t('schedules.membersOnly')}
          required
          value={typed}
          onValue={setTyped}
        />
      )}
      {isShared && (
        <SelectField
          label={t('schedules.replaces')}
          value={replaces}
          options={[
            ['', t('schedules.everyoneOnCall')],
            ...[...new Set([given.username ?? [], people].flat())].map(
              (name) => [name, nameOf(name)] as const,
            ),
          ]}
          hint={replaces === '' ? undefined : t('schedules.replacesHint')}
          onValue={setReplaces}
        />
      )}
      <div className={styles.pair}>
        <TextField
          label={t('schedules.from')}
          type="datetime-local"
          required
          max="2099-12-31T23:59"
          value={from}
          onValue={setFrom}
        />
        <TextField
          label={t('schedules.until')}
          type="datetime-local"
          required
          max="2099-12-31T23:59"
          value={until}
          onValue={setUntil}
          hint={zoneNote([schedule])}
          problem={isReversed ? t('schedules.endsTooEarly') : undefined}
        />
      </div>
      <div className={styles.actions} role="group" aria-label={t('schedules.length')}>
        {lengths.map((count) => (
          <Button
            key={count}
            disabled={from === ''}
            onClick={() => setUntil(fieldValue(Math.max(start, now) + count * hour))}
          >
            {t('schedules.hourCount', { count })}
          </Button>
        ))}
      </div>
    </FormDialog>
  );
}
