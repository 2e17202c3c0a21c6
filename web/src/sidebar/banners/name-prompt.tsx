import { useEffect, useState } from 'react';
import { ProfileForm } from '../../settings/profile-form.js';
import { localStore } from '../../browser/page-storage.js';
import { useNarrow } from '../../browser/use-media.js';
import { arrivalGroup } from '../../model/conversations/arrival.js';
import { useChat, usePeople, useSession } from '../../session/session-context.js';
import { useNeedsSetup } from '../onboarding/first-steps-offer.js';
import styles from './name-prompt.module.css';

const skippedKey = 'holdfast/name-skipped';

/** Asks somebody who has just come for their name, also while the first messages arrive. */
export function NamePrompt({ hidden }: { readonly hidden: boolean }) {
  const { saved, isNewLogin } = useSession();
  const { accountId } = saved;
  const { conversations, loaded } = useChat();
  const people = usePeople();
  const [isSkipped, setSkipped] = useState(() => localStore.getItem(skippedKey) === accountId);
  const [isNew, setNew] = useState(false);
  const isNarrow = useNarrow();
  const coversFirstSteps = useNeedsSetup() && isNarrow && conversations.length === 0;
  const hasArrived =
    loaded &&
    (conversations.length === 0 || (isNewLogin && arrivalGroup(conversations, accountId) !== undefined));
  useEffect(() => {
    if (hasArrived) setNew(true);
  }, [hasArrived]);
  if (!isNew || isSkipped || people.of(accountId)?.displayName !== '') return null;
  const skip = () => {
    localStore.setItem(skippedKey, accountId);
    setSkipped(true);
  };
  return (
    <div className={styles.card} hidden={hidden || coversFirstSteps}>
      <ProfileForm brief onSkip={skip} />
    </div>
  );
}
