import { useState } from 'react';
import {
  inviteeStates,
  isInvited,
  type Invitee,
  type InviteePage,
  type InviteeState,
} from '../../../../src/client/mail/invitation-client.js';
import { language, numberText } from '../../i18n/language.js';
import { t } from '../../i18n/translate.js';
import { useStanding } from '../../session/service-role.js';
import { Button } from '../../ui/controls/button.js';
import { SelectField } from '../../ui/controls/select-field.js';
import { TextField } from '../../ui/controls/text-field.js';
import { Notice } from '../../ui/feedback/notice.js';
import { showToast } from '../../ui/feedback/toast.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { CheckIcon, MoreIcon, SearchIcon } from '../../ui/icons/icons.js';
import { forNames } from '../../ui/input/typing.js';
import { FormDialog } from '../../ui/layout/form-dialog.js';
import { EmptyState } from '../../ui/layout/empty-state.js';
import { StatusRow, StatusRows, type StatusTone } from '../../ui/layout/status-row.js';
import { MenuButton } from '../../ui/menus/menu-button.js';
import { dateAndTime } from '../../ui/time/long-times.js';
import { useConfirmation } from '../../ui/layout/use-confirmation.js';
import styles from './invitations.module.css';
import { useInvitations } from './use-invitations.js';

type Filter = { readonly state: InviteeState | undefined; readonly text: string };

const tones: Readonly<Record<InviteeState, StatusTone>> = {
  noAddress: 'quiet',
  notInvited: 'quiet',
  queued: 'quiet',
  sent: 'good',
  accepted: 'good',
  failed: 'bad',
  expired: 'warn',
};

export function InviteeFilters(
  props: Filter & Pick<InviteePage, 'counts'> & { readonly onChange: (filter: Filter) => void },
) {
  const { state, text, counts, onChange } = props;
  const countOf = (one: InviteeState) => counts[one] ?? 0;
  const expected = inviteeStates.reduce((sum, one) => sum + (one === 'accepted' ? 0 : countOf(one)), 0);
  const shown = inviteeStates.filter((one) => one === state || countOf(one) > 0);
  return (
    <div className={styles.filters}>
      <input
        type="search"
        className={styles.find}
        aria-label={t('invite.find')}
        placeholder={t('invite.find')}
        {...forNames}
        maxLength={64}
        value={text}
        onChange={({ target }) => onChange({ state, text: target.value })}
      />
      <SelectField<InviteeState | ''>
        isBare
        label={t('invite.state')}
        value={state ?? ''}
        onValue={(one) => onChange({ state: one === '' ? undefined : one, text })}
        options={[
          ['', `${t('invite.notArrived')} (${numberText(expected)})`],
          ...shown.map((one) => [one, `${t(`invite.states.${one}`)} (${numberText(countOf(one))})`] as const),
        ]}
      />
    </div>
  );
}

type InviteeListProps = {
  readonly page: InviteePage;
  readonly isFiltered: boolean;
  readonly onChanged: () => void;
};

export function InviteeList({ page: { items, mailAvailable }, isFiltered, onChanged }: InviteeListProps) {
  const client = useInvitations();
  const isOwner = useStanding()?.role === 'owner';
  const [edited, setEdited] = useState<Invitee>();
  const [refusal, setRefusal] = useState('');
  const { busy, problem, run } = useAction();
  const { ask, dialog } = useConfirmation();

  /** Returns why nothing was done; '': it worked. */
  const send = async (person: Invitee, address: string): Promise<string> => {
    const { name, username, role, updateTime } = person;
    const isRepeated = updateTime > 0 && address === person.address;
    const request = {
      people: [{ address, name, username }],
      guest: role === 'guest',
      language: isRepeated ? '' : language,
    };
    const [result] = await client.invite({ ...request, resend: true, addressOnly: !mailAvailable });
    if (result && !isInvited(result))
      return t(`invite.outcomes.${result.outcome}`, { username: result.username });
    showToast({ text: mailAvailable ? t('invite.queued', { count: 1 }) : t('invite.saved', { count: 1 }) });
    onChanged();
    return '';
  };
  const revoke = ({ id, address }: Invitee) =>
    ask(
      {
        title: t('invite.revokeQuestion'),
        text: t('invite.revokeText', { address }),
        yes: t('invite.revoke'),
      },
      () => void run(async () => client.revoke(id)).then(onChanged),
    );

  const actionsFor = (one: Invitee) => {
    const { state, role, username, address } = one;
    if (state === 'accepted' || (!isOwner && (role === 'owner' || role === 'administrator')))
      return undefined;
    if (state === 'noAddress')
      return <Button onClick={() => setEdited(one)}>{t('invite.addAddress')}</Button>;
    const change = { label: t('invite.changeAddress'), opens: true, onSelect: () => setEdited(one) };
    const end = { label: t('invite.revoke'), danger: true, opens: true, onSelect: () => revoke(one) };
    return (
      <>
        {mailAvailable && state !== 'queued' && (
          <Button disabled={busy} onClick={() => void run(async () => setRefusal(await send(one, address)))}>
            {state === 'notInvited' ? t('invite.invite') : t('invite.resend')}
          </Button>
        )}
        <MenuButton
          className={styles.more}
          label={t('forms.whatToDoWith', { name: username || address })}
          items={() => (username === '' ? [end] : [change, end])}
        >
          <MoreIcon size={18} />
        </MenuButton>
      </>
    );
  };

  return (
    <>
      {(problem || refusal) !== '' && <Notice look="bad">{problem || refusal}</Notice>}
      {items.length === 0 && (
        <EmptyState
          isInline
          icon={isFiltered ? <SearchIcon /> : <CheckIcon />}
          title={isFiltered ? t('invite.noMatch') : t('invite.allArrived')}
          text={isFiltered ? t('invite.noMatchText') : t('invite.allArrivedText')}
        />
      )}
      <StatusRows label={t('invite.notArrived')}>
        {items.map((one) => (
          <StatusRow
            key={one.id}
            status={t(`invite.states.${one.state}`)}
            tone={tones[one.state]}
            title={<bdi>{one.name || one.username || one.address}</bdi>}
            note={noteOf(one)}
            actions={actionsFor(one)}
          >
            {one.failure !== '' && (
              <p className={styles.failure}>{t('invite.failure', { reason: one.failure })}</p>
            )}
          </StatusRow>
        ))}
      </StatusRows>
      {dialog}
      {edited && (
        <AddressDialog
          person={edited}
          canSend={mailAvailable}
          onSend={async (address) => send(edited, address)}
          onClose={() => setEdited(undefined)}
        />
      )}
    </>
  );
}

function noteOf({ name, username, address, role, updateTime }: Invitee): string {
  return [
    name !== '' && username !== '' ? `@${username}` : '',
    name !== '' || username !== '' ? address : '',
    role === 'member' ? '' : t(`admin.roles.${role}`),
    updateTime === 0 ? '' : dateAndTime(updateTime),
  ]
    .filter(Boolean)
    .join(' · ');
}

type AddressDialogProps = {
  readonly person: Invitee;
  readonly canSend: boolean;
  /** Returns why nothing was done; '': it worked. */
  readonly onSend: (address: string) => Promise<string>;
  readonly onClose: () => void;
};

function AddressDialog({ person, canSend, onSend, onClose }: AddressDialogProps) {
  const [typed, setTyped] = useState(person.address);
  const [refusal, setRefusal] = useState('');
  const { busy, problem, run } = useAction();
  const submit = async () => {
    // Mail programs copy an address with its name.
    const found = await onSend(/<([^<>]*)>/.exec(typed)?.[1] ?? typed);
    if (found === '') onClose();
    else setRefusal(found);
  };
  return (
    <FormDialog
      title={t('invite.addressOf', { name: person.name || person.username })}
      description={t('invite.addressWarning', { username: person.username })}
      confirm={canSend ? t('invite.send', { count: 1 }) : t('common.save')}
      busy={busy}
      noValidate
      onSubmit={() => void run(submit)}
      onClose={onClose}
    >
      <TextField
        label={t('invite.address')}
        inputMode="email"
        {...forNames}
        autoFocus
        value={typed}
        onValue={(value) => {
          setTyped(value);
          setRefusal('');
        }}
        problem={problem || refusal || undefined}
      />
    </FormDialog>
  );
}
