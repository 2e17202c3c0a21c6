import { useState, type SubmitEvent } from 'react';
import { PageHeader } from '../connection/page-header.js';
import { MissingKeys } from '../encryption/conversation/missing-keys.js';
import { useEncryptedStart } from '../encryption/conversation/use-encrypted-start.js';
import { t } from '../i18n/translate.js';
import { go } from '../navigation/route.js';
import { PeoplePicker } from '../people/people-picker.js';
import { usePeople, useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { EncryptionChoice } from './encryption-choice.js';
import styles from './group-form.module.css';
import { suggestedTitle } from './suggestions.js';

/** Opens the direct conversation with one person, or the unnamed group with several. */
export function NewMessagePage() {
  const { session, saved } = useSession();
  const { client } = session;
  const people = usePeople();
  const [chosen, setChosen] = useState<readonly string[]>([]);
  const [isEncrypted, setEncrypted] = useState(false);
  const { busy, notice, run, isAllowed, start, dialog } = useEncryptedStart();

  const open = async (event: SubmitEvent) => {
    event.preventDefault();
    const [username] = chosen;
    if (username === undefined) return;
    const title = suggestedTitle([saved.username, ...chosen].map((name) => people.plainName(name)));
    if (isEncrypted) {
      start(async (encryption) =>
        chosen.length === 1
          ? encryption.openDirect(username)
          : encryption.createChannel({ title, usernames: chosen }),
      );
      return;
    }
    if (chosen.length === 1) {
      go({ page: 'with', username });
      return;
    }
    await run(async () => {
      // If these people have an unnamed group, the server returns it. So a second attempt creates no other.
      const { id } = await client.groups.create({
        title,
        unnamed: true,
        usernames: chosen,
      });
      go({ page: 'conversation', id });
    });
  };

  return (
    <>
      <form className={styles.page} onSubmit={(event) => void open(event)} noValidate>
        <PageHeader title={t('palette.newMessage')} />
        <div className={styles.scroller}>
          <div className={styles.fields}>
            {(isAllowed || isEncrypted) && (
              <EncryptionChoice hint={t('encrypted.directHint')} value={isEncrypted} onValue={setEncrypted} />
            )}
            <PeoplePicker label={t('newMessage.to')} chosen={chosen} onChosen={setChosen} autoFocus />
          </div>
        </div>
        <div className={styles.foot}>
          <div className={styles.actions}>
            {isEncrypted && <MissingKeys chosen={chosen} onChosen={setChosen} />}
            {notice}
            <Button type="submit" look="main" busy={busy} disabled={chosen.length === 0}>
              {t('newMessage.open')}
            </Button>
          </div>
        </div>
      </form>
      {dialog}
    </>
  );
}
