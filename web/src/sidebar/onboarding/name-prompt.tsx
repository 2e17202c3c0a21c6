import { useState, type ReactNode } from 'react';
import { ProfileForm } from '../../settings/profile-form.js';
import { localStore } from '../../browser/page-storage.js';
import { arrivalGroup } from '../../model/conversations/arrival.js';
import { useChat, usePeople, useSession } from '../../session/session-context.js';
import styles from './name-prompt.module.css';

const skippedKey = 'holdfast/name-skipped';

type NamePromptProps = {
  readonly hidden: boolean;
  /** Shown once there is no name to ask for. */
  readonly otherwise: ReactNode;
};

/** Asks somebody who has just come for their name, also while the first messages arrive. */
export function NamePrompt({ hidden, otherwise }: NamePromptProps) {
  const { saved, isNewLogin } = useSession();
  const { accountId } = saved;
  const { conversations, loaded } = useChat();
  const people = usePeople();
  const [isSkipped, setSkipped] = useState(() => localStore.getItem(skippedKey) === accountId);
  const [isNew, setNew] = useState(false);
  const hasArrived =
    loaded &&
    (conversations.length === 0 || (isNewLogin && arrivalGroup(conversations, accountId) !== undefined));
  if (hasArrived && !isNew) setNew(true);
  const displayName = people.of(accountId)?.displayName;
  if (!isNew || isSkipped || displayName) return otherwise;
  if (displayName === undefined) return null;
  const skip = () => {
    localStore.setItem(skippedKey, accountId);
    setSkipped(true);
  };
  return (
    <div className={styles.card} hidden={hidden}>
      <ProfileForm brief onSkip={skip} />
    </div>
  );
}
