import { Popover } from 'radix-ui';
import { useEffect, useMemo, useRef, useState, type ComponentType } from 'react';
import { t } from '../../i18n/translate.js';
import { useBackToClose } from '../../navigation/history.js';
import { useLeaving } from '../../navigation/use-leaving.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { CloseIcon } from '../../ui/icons/icons.js';
import { focusIfLost, focusWriting, isPointed } from '../../ui/input/focus.js';
import { BlockDialog } from '../block-dialog.js';
import type { CardRequest } from '../open-profile-card.js';
import { CardActions } from './card-actions.js';
import styles from './profile-card.module.css';
import { ProfileFacts } from './profile-facts.js';
import { usePerson } from './use-person.js';

/** Milliseconds for which the card waits for the person's teams, so that its buttons don't move under the pointer. */
const patience = 200;

type PersonDialog = ComponentType<{ readonly username: string; readonly onClose: () => void }>;

/** Calls, muting and encryption belong to higher layers. */
type ProfileCardProps = {
  readonly request: CardRequest;
  readonly onCall: ((withCamera: boolean) => void) | undefined;
  readonly MuteDialog: PersonDialog;
  readonly VerifyDialog: PersonDialog;
  readonly canVerify: boolean;
  readonly onClose: () => void;
};

/** A person's profile, next to their name. On phones, it is a sheet at the bottom of the screen. */
export function ProfileCard({
  request: { username, anchor },
  onCall,
  MuteDialog,
  VerifyDialog,
  canVerify,
  onClose,
}: ProfileCardProps) {
  const person = usePerson(username);
  const [isLate, setLate] = useState(false);
  const [question, setQuestion] = useState<'mute' | 'block' | 'verify'>();
  const place = useMemo(() => placeOf(anchor), [anchor]);
  const [giveBackFocus] = useState(() => focusReturner(anchor));
  const card = useRef<HTMLDivElement>(null);
  /** Something else takes the focus when the card closes. */
  const isLeft = useRef(false);
  useLeaving(onClose);
  useBackToClose(true, onClose);
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), patience);
    return () => clearTimeout(timer);
  }, []);

  if (question) {
    const Question = { mute: MuteDialog, block: BlockDialog, verify: VerifyDialog }[question];
    const end = () => {
      onClose();
      setTimeout(giveBackFocus);
    };
    return <Question username={username} onClose={end} />;
  }
  if (!person.isLoaded && !isLate) return null;
  const displayName = person.profile?.displayName ?? '';
  const leave = (action: () => void) => {
    isLeft.current = true;
    onClose();
    action();
  };
  return (
    <Popover.Root open onOpenChange={(open) => !open && onClose()}>
      <Popover.Anchor virtualRef={place} />
      <Popover.Portal>
        <div className={styles.scrim} data-above-dialogs aria-hidden="true" />
      </Popover.Portal>
      <Popover.Portal>
        <Popover.Content
          ref={card}
          className={styles.card}
          data-above-dialogs
          align="start"
          sideOffset={6}
          collisionPadding={12}
          aria-label={t('profile.of', { name: displayName || username })}
          // Screen readers begin with the facts, and Enter presses no button by accident.
          onOpenAutoFocus={(event) => {
            event.preventDefault();
            card.current?.focus({ preventScroll: true });
          }}
          onInteractOutside={(event) => {
            // A click on the name closes the card by itself.
            if (event.target instanceof Node && anchor.contains(event.target)) event.preventDefault();
          }}
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            if (document.activeElement !== document.body) return;
            if (isLeft.current) focusIfLost();
            else giveBackFocus();
          }}
        >
          <div className={styles.facts}>
            <ProfileFacts person={person} />
          </div>
          <CardActions
            person={person}
            onCall={onCall}
            canVerify={canVerify}
            onAsk={setQuestion}
            leave={leave}
          />
          <IconButton label={t('common.close')} className={styles.close} onClick={onClose}>
            <CloseIcon />
          </IconButton>
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

/** Follows the anchor, and stays where it was last if its row disappears. */
function placeOf(anchor: HTMLElement) {
  let last = anchor.getBoundingClientRect();
  const getBoundingClientRect = () => (last = anchor.isConnected ? anchor.getBoundingClientRect() : last);
  return { current: { getBoundingClientRect, contextElement: anchor } };
}

/** Keyboard users go on where they were. After a click in the conversation, people go on writing. */
function focusReturner(anchor: HTMLElement): () => void {
  const opener = document.activeElement instanceof HTMLElement ? document.activeElement : anchor;
  const writesOn = isPointed() && anchor.closest('[data-pane]') !== null;
  return () => {
    if (!writesOn || !focusWriting()) opener.focus({ preventScroll: true });
    focusIfLost();
  };
}
