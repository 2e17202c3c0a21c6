import type { SubmitEvent } from 'react';
import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import { maxTitle, maxTopic } from '../../../../src/client/rules/limits.js';
import { retentionText } from '../../../../src/client/display-text/retention-text.js';
import type { Conversation, Group, GroupSettings } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { PictureChoice } from '../../files/pictures/picture-choice.js';
import { RadioGroup } from '../../ui/controls/radio-group.js';
import { groupPicture } from '../../model/conversations/group-picture.js';
import { HandleField } from '../../groups/handle-field.js';
import { useSession } from '../../session/session-context.js';
import { Avatar } from '../../people/avatar.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { TextArea } from '../../ui/controls/text-area.js';
import { TextField } from '../../ui/controls/text-field.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { t } from '../../i18n/translate.js';
import styles from '../../ui/styles/details.module.css';
import { retentionOptions } from '../../groups/retention-options.js';
import { PreviewChoice } from '../../groups/preview-choice.js';

type GroupSettingsFormProps = {
  readonly conversation: Conversation;
  readonly group: Group;
  /** Not saved yet. Only these are sent, because others may change the rest at the same time. */
  readonly changes: Partial<GroupSettings>;
  readonly onChanges: (changes: Partial<GroupSettings>) => void;
  readonly focusesTopic: boolean;
  readonly onDone: () => void;
};

/** The settings of a group. Moderators can change the title and topic, owners everything. */
export function GroupSettingsForm({
  conversation,
  group,
  changes,
  onChanges,
  focusesTopic,
  onDone,
}: GroupSettingsFormProps) {
  const { groups } = useSession().session.client;
  const { busy, problem, run } = useAction();
  const {
    title,
    topic,
    handle,
    join,
    history,
    posting,
    adding,
    readReceipts = 'off',
    retentionDays = 0,
    topics = false,
    preview = false,
  } = {
    ...group,
    title: conversation.title,
    ...changes,
  };
  const isPlain = !isEncrypted(conversation.id);
  const everyone = (['all', 'moderators'] as const).map(
    (one) => [one, t(`details.everyone.${one}`)] as const,
  );
  const change = (next: Partial<GroupSettings>) => onChanges({ ...changes, ...next });
  const end = () => {
    onChanges({});
    onDone();
  };
  const save = async (event: SubmitEvent) => {
    event.preventDefault();
    if (await run(() => groups.update({ conversationId: conversation.id, ...changes }))) end();
  };
  return (
    <form className={styles.form} onSubmit={(event) => void save(event)} noValidate>
      <PictureChoice
        hasPicture={group.picture !== undefined}
        save={async (picture) => groups.update({ conversationId: conversation.id, picture })}
      >
        <Avatar name={conversation.title} size="large" group picture={groupPicture(conversation)} />
      </PictureChoice>
      {!isPlain && <Notice>{t('encrypted.fixedSettings')}</Notice>}
      <TextField
        label={t('groups.title')}
        autoComplete="off"
        maxLength={maxTitle}
        value={title}
        onValue={(value) => change({ title: value })}
      />
      <TextArea
        label={t('details.topic')}
        hint={t('details.topicHint')}
        autoComplete="off"
        autoFocus={focusesTopic}
        maxLength={maxTopic}
        value={topic}
        onValue={(value) => change({ topic: value })}
      />
      {rightsIn(group).own && (
        <>
          <h3 className={styles.formTitle}>{t('details.access')}</h3>
          {isPlain && (
            <RadioGroup
              label={t('groups.whoJoins')}
              value={join}
              options={(['invited', 'open'] as const).map((one) => [one, t(`groups.joins.${one}`)])}
              onValue={(value) =>
                change({ join: value, ...(value === 'invited' && preview && { preview: false }) })
              }
            />
          )}
          <HandleField
            hint={join === 'open' ? t('details.handleHint') : t('details.handleHintInvited')}
            value={handle}
            onValue={(value) => change({ handle: value })}
          />
          {isPlain && (
            <RadioGroup
              label={t('details.newcomersRead')}
              value={history}
              options={(['all', 'sinceJoining'] as const).map((one) => [one, t(`details.history.${one}`)])}
              hint={t('details.fromNowOn')}
              onValue={(value) => change({ history: value })}
            />
          )}
          {join === 'open' && <PreviewChoice value={preview} onValue={(next) => change({ preview: next })} />}
          <RadioGroup
            label={t('details.whoAdds')}
            value={adding}
            options={everyone}
            onValue={(value) => change({ adding: value })}
          />
          <h3 className={styles.formTitle}>{t('details.messages')}</h3>
          <RadioGroup
            label={t('details.whoWrites')}
            value={posting}
            options={everyone}
            onValue={(value) => change({ posting: value })}
          />
          {isPlain && (
            <RadioGroup
              label={t('threads.setting')}
              value={topics ? 'topics' : 'free'}
              options={(['free', 'topics'] as const).map((one) => [one, t(`threads.settings.${one}`)])}
              hint={t('threads.settingHint')}
              onValue={(value) => change({ topics: value === 'topics' })}
            />
          )}
          <RadioGroup
            label={t('details.whoHasRead')}
            value={readReceipts}
            options={(['off', 'optional', 'required'] as const).map((one) => [
              one,
              t(`details.readReceipts.${one}`),
            ])}
            hint={t('details.readReceiptsHint')}
            onValue={(value) => change({ readReceipts: value })}
          />
          {group.retentionFixed ? (
            <Notice look="plain">{t('details.deletedAfter', { time: retentionText(group) })}.</Notice>
          ) : (
            <RadioGroup
              label={t('forms.deleteAfter')}
              value={String(retentionDays)}
              options={retentionOptions(group.retentionDays ?? 0)}
              hint={t('details.retentionHint')}
              onValue={(value) => change({ retentionDays: Number(value) })}
            />
          )}
        </>
      )}
      {Object.keys(changes).length > 0 && (
        <div className={styles.foot}>
          {problem !== '' && <Notice look="bad">{problem}</Notice>}
          <div className={styles.actions}>
            <Button onClick={end}>{t('common.cancel')}</Button>
            <Button type="submit" look="main" busy={busy}>
              {t('common.save')}
            </Button>
          </div>
        </div>
      )}
    </form>
  );
}
