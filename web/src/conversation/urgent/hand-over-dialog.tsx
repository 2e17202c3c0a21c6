import { useCallback, useMemo, useState, type ReactNode } from 'react';
import { isBot } from '../../../../src/client/display-text/people-text.js';
import type { TeamSummary } from '../../../../src/client/rpc/team-client.js';
import { UrgentClient } from '../../../../src/client/rpc/urgent-client.js';
import type { Member, Message } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { Avatar } from '../../people/avatar.js';
import { TeamSign } from '../../people/chosen-people.js';
import { FullName } from '../../people/full-name.js';
import { bareName, type Named } from '../../people/name-search.js';
import { useNameSearch } from '../../people/use-name-search.js';
import { useTeamClient, useTeams } from '../../people/use-teams.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { TextField } from '../../ui/controls/text-field.js';
import { showToast } from '../../ui/feedback/toast.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import { CheckIcon } from '../../ui/icons/icons.js';
import { hasKeys } from '../../ui/input/focus.js';
import { forNames } from '../../ui/input/typing.js';
import { FormDialog } from '../../ui/layout/form-dialog.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { fewNames } from './few-names.js';
import styles from './hand-over-dialog.module.css';

/** The search finds the others. */
const maxTeams = 6;

type HandOverDialogProps = { readonly message: Message; readonly onClose: () => void };

/** Pages a member of the channel, a team or a schedule in place of the current recipients. */
export function HandOverDialog({ message, onClose }: HandOverDialogProps) {
  const { session, saved } = useSession();
  const { nameOf } = usePeople();
  const [text, setText] = useState('');
  const [picked, setPicked] = useState('');
  const { busy, problem, run } = useAction();
  const query = bareName(text.trim());
  const search = useMembers(message.conversationId, query);
  const teams = useTeams()
    .filter(({ name }) => name.includes(query.toLowerCase()))
    .slice(0, maxTeams);
  const people = search.found
    .filter(({ accountId }) => accountId !== saved.accountId && accountId !== message.senderId)
    .map(({ username }) => username)
    .filter((name) => !isBot(name));
  const names = [...teams.map(({ name }) => `@${name}`), ...people];
  // A choice that the search has hidden doesn't count.
  const chosen = search.answered && names.length === 1 ? names[0] : names.find((name) => name === picked);
  const option = (name: string, view: ReactNode) => (
    <label key={name} className={styles.option}>
      <input
        type="radio"
        name="to"
        className="hidden-but-read"
        checked={name === chosen}
        onChange={() => setPicked(name)}
      />
      {view}
      {name === chosen && <CheckIcon size={18} />}
    </label>
  );
  const handOver = async (to: string) => {
    await UrgentClient.of(session.client).handOver(message, bareName(to));
    showToast({ text: t('urgent.handedOver', { name: isolated(to.startsWith('@') ? to : nameOf(to)) }) });
    onClose();
  };
  return (
    <FormDialog
      title={t('urgent.handOverTitle')}
      description={t('urgent.handOverText')}
      confirm={t('urgent.handOverTitle')}
      isReady={chosen !== undefined}
      busy={busy}
      problem={problem || search.problem}
      onSubmit={() => {
        if (chosen !== undefined) void run(async () => handOver(chosen));
      }}
      onClose={onClose}
    >
      <TextField
        {...forNames}
        type="search"
        label={t('urgent.handOverTo')}
        placeholder={t('finding.typeName')}
        autoFocus={hasKeys()}
        value={text}
        onValue={setText}
      />
      <div className={styles.options} role="radiogroup" aria-label={t('finding.toChoose')}>
        {teams.map((team) => option(`@${team.name}`, <TeamView team={team} />))}
        {people.map((name) =>
          option(
            name,
            <>
              <Avatar name={nameOf(name)} of={name} size="tiny" />
              <FullName username={name} className={styles.name} />
            </>,
          ),
        )}
        {names.length === 0 && (
          <p className={styles.none}>{t(search.answered ? 'finding.nobodyFound' : 'common.loading')}</p>
        )}
      </div>
    </FormDialog>
  );
}

/** With its members now, which for a schedule are the people on call. */
function TeamView({ team: { name, isSchedule } }: { readonly team: TeamSummary }) {
  const client = useTeamClient();
  const { nameOf } = usePeople();
  const { value } = useLoaded(
    useCallback(async (signal: AbortSignal) => client.get(name, { signal }), [client, name]),
  );
  return (
    <>
      <TeamSign isSchedule={isSchedule === true} />
      <span className={styles.name}>
        <bdi>@{name}</bdi>{' '}
        {value && <small>{fewNames(value.members, nameOf) || t('urgent.senders.nobody')}</small>}
      </span>
    </>
  );
}

function useMembers(conversationId: string, text: string) {
  const { session, model } = useSession();
  const members = useMemo(
    (): Named<Member> => ({
      read: async (request, options) =>
        model.people.with(
          session.client.groups.listMembers({ ...request, conversationId, text }, options),
          ({ accountId }) => [accountId],
        ),
      idOf: ({ accountId }) => accountId,
    }),
    [session, model, conversationId, text],
  );
  return useNameSearch(members, text);
}
