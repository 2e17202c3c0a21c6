import { useEffect, useState } from 'react';
import { EncryptionClient } from '../../../../src/client/encryption/encryption-client.js';
import { t } from '../../i18n/translate.js';
import { formatRoute } from '../../navigation/route.js';
import { Avatar } from '../../people/avatar.js';
import { FullName } from '../../people/full-name.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { CheckIcon } from '../../ui/icons/icons.js';
import styles from './conversation.module.css';

/** Milliseconds between two lookups. No event tells that another person has set up encryption. */
const lookupInterval = 15_000;
/** The requests that this page has sent, by sender, recipient and day. */
const asked = new Set<string>();

type MissingKeysProps = {
  readonly chosen: readonly string[];
  readonly onChosen?: (chosen: readonly string[]) => void;
};

/** Lists the chosen people who haven't set up encryption, and offers to ask them. Doesn't load the library. */
export function MissingKeys({ chosen, onChosen }: MissingKeysProps) {
  const missing = useWithoutKeys(chosen);
  // The notice can cover the field that the user is typing in.
  useEffect(() => {
    if (missing.length > 0) document.querySelector('input:focus')?.scrollIntoView({ block: 'center' });
  }, [missing.length]);
  if (missing.length === 0) return null;
  return (
    <div className={styles.missing} role="status">
      <p>
        <strong>{t('encrypted.missing.title')}</strong> {t('encrypted.missing.hint')}
      </p>
      <ul className={styles.members}>
        {missing.map((username) => (
          <MissingPerson key={username} username={username} />
        ))}
      </ul>
      {onChosen && (
        <Button onClick={() => onChosen(chosen.filter((one) => !missing.includes(one)))}>
          {t('encrypted.missing.skip')}
        </Button>
      )}
    </div>
  );
}

function MissingPerson({ username }: { readonly username: string }) {
  const { session, saved } = useSession();
  const people = usePeople();
  const { busy, problem, run } = useAction();
  // The server stores one message per ID, so retries, reloads and other devices ask only once a day.
  const [clientMessageId] = useState(() => `encryption-setup-${new Date().toISOString().slice(0, 10)}`);
  const request = `${saved.accountId} ${username} ${clientMessageId}`;
  const [isAsked, setAsked] = useState(asked.has(request));
  const ask = async () => {
    const link = `${location.origin}/${formatRoute({ page: 'settings', part: 'encryption' })}`;
    const text = `${t('encrypted.missing.message')}\n${link}`;
    await session.client.sendMessage({ target: { username }, text, clientMessageId });
    asked.add(request);
    setAsked(true);
  };
  return (
    <li>
      <Avatar name={people.plainName(username)} of={username} size="small" />
      <div>
        <FullName username={username} />
        {problem !== '' && <p className={styles.bad}>{problem}</p>}
      </div>
      {isAsked ? (
        <p>
          <CheckIcon size={14} />
          {t('encrypted.missing.asked')}
        </p>
      ) : (
        <Button busy={busy} onClick={() => void run(ask)}>
          {t('encrypted.missing.ask')}
        </Button>
      )}
    </li>
  );
}

function useWithoutKeys(usernames: readonly string[]): readonly string[] {
  const { client } = useSession().session;
  const [missing, setMissing] = useState<readonly string[]>([]);
  const names = usernames.join();
  useEffect(() => {
    const stop = new AbortController();
    const { signal } = stop;
    let remaining: readonly string[] = names.split(',').filter(Boolean);
    const load = async () => {
      remaining = await EncryptionClient.of(client).withoutKeys(remaining, { signal });
      if (!signal.aborted) setMissing(remaining);
    };
    // A failed lookup blocks nothing, because submitting the form checks the keys too.
    const lookUp = () => void load().catch(() => undefined);
    lookUp();
    addEventListener('focus', lookUp, { signal });
    const timer = setInterval(() => {
      if (!document.hidden) lookUp();
    }, lookupInterval);
    return () => {
      clearInterval(timer);
      stop.abort();
    };
  }, [client, names]);
  return usernames.filter((username) => missing.includes(username));
}
