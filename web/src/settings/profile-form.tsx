import { useState, type SubmitEvent } from 'react';
import { maxDisplayName, maxJobTitle } from '../../../src/client/rules/limits.js';
import { PictureChoice } from '../files/pictures/picture-choice.js';
import { usePeople, useSession } from '../session/session-context.js';
import { Avatar } from '../people/avatar.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { TextField } from '../ui/controls/text-field.js';
import { useAction } from '../ui/feedback/use-action.js';
import { t } from '../i18n/translate.js';
import styles from './profile-form.module.css';
import { TimeZoneChoice } from './time-zone-choice.js';

type ProfileFormProps = {
  /** Only the name, for new users. */
  readonly brief?: boolean;
  readonly onSkip?: () => void;
};

/** A form for the user's picture, display name, title and time zone. */
export function ProfileForm({ brief = false, onSkip }: ProfileFormProps) {
  const { session, saved, model } = useSession();
  const people = usePeople();
  const profile = people.of(saved.accountId);
  const [edited, setEdited] = useState<Partial<Record<'displayName' | 'title' | 'timeZone', string>>>({});
  const [isDone, setDone] = useState(false);
  const { busy, problem, run } = useAction();
  const stored = {
    displayName: profile?.displayName ?? '',
    title: profile?.title ?? '',
    timeZone: profile?.timeZone ?? '',
  };
  const { displayName, title, timeZone } = { ...stored, ...edited };
  const isChanged =
    displayName !== stored.displayName || title !== stored.title || timeZone !== stored.timeZone;

  const edit = (change: typeof edited) => {
    setDone(false);
    setEdited({ ...edited, ...change });
  };
  const save = async (event: SubmitEvent) => {
    event.preventDefault();
    const isSaved = await run(async () => {
      model.people.learn([await session.client.people.setProfile(edited)]);
      setEdited({});
    });
    setDone(isSaved);
  };

  return (
    <form className={styles.form} onSubmit={(event) => void save(event)} noValidate>
      {!brief && (
        <PictureChoice
          hasPicture={profile?.picture !== undefined}
          save={async (picture) => model.people.learn([await session.client.people.setProfile({ picture })])}
        >
          <Avatar name={people.plainName(saved.username)} of={saved.username} size="large" />
        </PictureChoice>
      )}
      <TextField
        label={brief ? t('settings.yourName') : t('common.name')}
        autoComplete="name"
        maxLength={maxDisplayName}
        value={displayName}
        onValue={(value) => edit({ displayName: value })}
        hint={t('settings.nameHint', { username: saved.username })}
      />
      {!brief && (
        <>
          <TextField
            label={t('profile.title')}
            placeholder={t('profile.titleExample')}
            autoComplete="organization-title"
            maxLength={maxJobTitle}
            value={title}
            onValue={(value) => edit({ title: value })}
          />
          <TimeZoneChoice value={timeZone} onValue={(value) => edit({ timeZone: value })} />
        </>
      )}
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      {isDone && !isChanged && <Notice look="good">{t('settings.profileSaved')}</Notice>}
      <div className={styles.actions}>
        <Button type="submit" look="main" busy={busy} disabled={!isChanged}>
          {t('common.save')}
        </Button>
        {onSkip && <Button onClick={onSkip}>{t('settings.skip')}</Button>}
      </div>
    </form>
  );
}
