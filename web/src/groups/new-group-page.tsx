import { useState, type SubmitEvent } from 'react';
import { maxTitle, maxTopic } from '../../../src/client/rules/limits.js';
import { MissingKeys } from '../encryption/conversation/missing-keys.js';
import { useEncryptedStart } from '../encryption/conversation/use-encrypted-start.js';
import { PeoplePicker } from '../people/people-picker.js';
import { usePeople, useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { PageHeader } from '../connection/page-header.js';
import { go } from '../navigation/route.js';
import { TextField } from '../ui/controls/text-field.js';
import { RadioGroup } from '../ui/controls/radio-group.js';
import { EncryptionChoice } from './encryption-choice.js';
import { HandleField } from './handle-field.js';
import { MoreOptions } from './more-options.js';
import { PreviewChoice } from './preview-choice.js';
import { suggestedHandle, suggestedTitle } from './suggestions.js';
import { t } from '../i18n/translate.js';
import styles from './group-form.module.css';

type NewGroupPageProps = {
  /** The first member. */
  readonly username: string | undefined;
  /** The visibility to begin with. */
  readonly isPublic?: boolean | undefined;
};

/** Creates a group from people and an optional title. */
export function NewGroupPage({ username, isPublic = false }: NewGroupPageProps) {
  const { session, saved } = useSession();
  const people = usePeople();
  const { draft, change, forget } = useGroupForm(username, isPublic);
  const { chosen, title, topic = '', join, handle, preview = true, clientGroupId } = draft;
  const { encrypted = false, history = 'sinceJoining' } = draft;
  const { busy, problem, notice, run, isAllowed, start, dialog } = useEncryptedStart();
  const members = chosen.length === 0 ? [] : [saved.username, ...chosen];
  const suggested = suggestedTitle(members.map((name) => people.plainName(name)));
  const shownTitle = title.trim() === '' ? suggested : title.trim();
  const shownHandle = handle ?? suggestedHandle(shownTitle);
  const lacksHandle = shownTitle !== '' && shownHandle === '';
  const isOpen = join === 'open';
  // Otherwise, a chat among a few people could become public by default.
  const needsTitle = chosen.length === 0 || (isPublic && isOpen);

  const create = async (event: SubmitEvent) => {
    event.preventDefault();
    if (encrypted && !isOpen) {
      start(async (encryption) => {
        const created = await encryption.createChannel({
          title: shownTitle,
          topic: topic.trim(),
          usernames: chosen,
          history,
        });
        forget();
        return created;
      });
      return;
    }
    await run(async () => {
      const { id } = await session.client.groups.create({
        title: shownTitle,
        topic: topic.trim(),
        // Reusing an unnamed group would drop the description.
        unnamed: title.trim() === '' && topic.trim() === '',
        usernames: chosen,
        clientGroupId,
        join,
        ...(isOpen && { handle: shownHandle, preview }),
      });
      forget();
      go({ page: 'conversation', id });
    });
  };

  return (
    <>
      <form className={styles.page} onSubmit={(event) => void create(event)} noValidate>
        <PageHeader title={t('common.newGroup')} />
        <div className={styles.scroller}>
          <div className={styles.fields}>
            <TextField
              label={t('groups.title')}
              placeholder={needsTitle ? '' : suggested}
              autoComplete="off"
              autoFocus={username === undefined}
              maxLength={maxTitle}
              value={title}
              onValue={(next) => change({ title: next })}
            />
            <TextField
              label={t('groups.optionalTopic')}
              autoComplete="off"
              maxLength={maxTopic}
              value={topic}
              onValue={(next) => change({ topic: next })}
            />
            <RadioGroup
              label={t('groups.whoJoins')}
              value={join}
              options={(['invited', 'open'] as const).map((one) => [one, t(`groups.joins.${one}`)])}
              hint={t(`groups.joinHints.${join}`)}
              onValue={(next) => change({ join: next })}
            />
            {!isOpen && (isAllowed || encrypted) && (
              <EncryptionChoice
                hint={t('encrypted.channelHint')}
                value={encrypted}
                onValue={(next) => change({ encrypted: next })}
              />
            )}
            {!isOpen && encrypted && (
              <RadioGroup
                label={t('details.newcomersRead')}
                value={history}
                options={(['sinceJoining', 'all'] as const).map((one) => [one, t(`details.history.${one}`)])}
                hint={t('encrypted.historyHint')}
                onValue={(next) => change({ history: next })}
              />
            )}
            {isOpen && (
              <MoreOptions isNeeded={!busy && (lacksHandle || problem !== '')}>
                <HandleField
                  hint={t('groups.handleNote')}
                  value={shownHandle}
                  onValue={(next) => change({ handle: next })}
                />
                <PreviewChoice value={preview} onValue={(next) => change({ preview: next })} />
              </MoreOptions>
            )}
            <PeoplePicker
              label={t('groups.addPeople')}
              chosen={chosen}
              onChosen={(next) => change({ chosen: next })}
              autoFocus={username !== undefined}
            />
          </div>
        </div>
        <div className={styles.foot}>
          <div className={styles.actions}>
            {encrypted && !isOpen && (
              <MissingKeys chosen={chosen} onChosen={(next) => change({ chosen: next })} />
            )}
            {notice}
            <Button type="submit" look="main" busy={busy} disabled={needsTitle && title.trim() === ''}>
              {t('common.create')}
            </Button>
          </div>
        </div>
      </form>
      {dialog}
    </>
  );
}

/** The form for a new group. */
type GroupForm = {
  readonly chosen: readonly string[];
  readonly title: string;
  readonly topic?: string;
  readonly join: 'invited' | 'open';
  /** Undefined as long as it is derived from the title. */
  readonly handle?: string;
  readonly preview?: boolean;
  readonly encrypted?: boolean;
  /** Only for an encrypted channel, where it is final. */
  readonly history?: 'all' | 'sinceJoining';
  /** Stays the same for each attempt, so that only one group is created. */
  readonly clientGroupId: string;
};

type PersistedForm = {
  readonly draft: GroupForm;
  readonly change: (change: Partial<GroupForm>) => void;
  /** Call this once the group exists. */
  readonly forget: () => void;
};

/**
 * Stored together with the drafts of messages, so that users can leave the form and return. `username`: the
 * first member.
 */
function useGroupForm(username: string | undefined, isPublic: boolean): PersistedForm {
  const { session, drafts } = useSession();
  const name = `group ${username ?? ''}`;
  const first = username === undefined ? [] : [username];
  const [draft, setDraft] = useState((): GroupForm => {
    const kept = drafts.get(name);
    if (kept !== '') return JSON.parse(kept) as GroupForm;
    return {
      chosen: first,
      title: '',
      join: isPublic ? 'open' : 'invited',
      clientGroupId: session.client.random.id(),
    };
  });
  return {
    draft,
    change: (change) => {
      const next = { ...draft, ...change };
      setDraft(next);
      const isBegun = next.title !== '' || Boolean(next.topic) || next.chosen.join() !== first.join();
      drafts.set(name, isBegun ? JSON.stringify(next) : '');
    },
    forget: () => drafts.set(name, ''),
  };
}
