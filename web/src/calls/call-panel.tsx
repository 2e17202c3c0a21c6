import { isWith } from '../../../src/client/rules/conversation-names.js';
import type { Conversation, Target } from '../../../src/client/types.js';
import { usePeople, useSession } from '../session/session-context.js';
import { Avatar } from '../people/avatar.js';
import { Button } from '../ui/controls/button.js';
import { t } from '../i18n/translate.js';
import { PhoneIcon } from '../ui/icons/icons.js';
import styles from './call-panel.module.css';
import { CallStage } from './call-stage.js';
import { useCallManager } from './use-call-manager.js';
import { useRings } from './use-rings.js';

type CallPanelProps = {
  readonly target: Target;
  readonly conversation: Conversation | undefined;
  readonly mayCall: boolean;
};

const mostFaces = 4;

/** Below the head of a conversation: the own call, or one that the user can join. */
export function CallPanel({ target, conversation, mayCall }: CallPanelProps) {
  const { phone, line, present, callers } = useCallManager();
  const { saved } = useSession();
  const people = usePeople();
  const isHere = ({ conversationId }: { readonly conversationId: string }) =>
    conversationId === conversation?.id;
  // Then its card has the buttons.
  const rings = useRings(line ? undefined : callers.find(isHere));
  if (line) {
    const { conversationId, username = '' } = line.target;
    const isNamed = conversation ? isWith(conversation, username) : username === target.username;
    if (conversationId ? conversationId === conversation?.id : isNamed) return <CallStage line={line} />;
  }
  const names = [...new Set(present.filter(isHere).map(({ username }) => username))];
  const isOwn = names.includes(saved.username);
  // Otherwise it is the moment at which a call between two people ends.
  const isOpen = conversation?.group !== undefined || isOwn || callers.some(isHere);
  if (!conversation || names.length === 0 || !isOpen || rings) return null;
  const direct = () =>
    isOwn ? t('calls.elsewhere') : t('calls.calling', { name: people.nameOf(conversation.title) });
  return (
    <div className={styles.bar} data-joinable>
      <PhoneIcon />
      <p role="status">{conversation.group ? t('calls.inCall', { count: names.length }) : direct()}</p>
      <span className={styles.faces} title={names.map(people.nameOf).join(', ')}>
        {names.slice(0, mostFaces).map((name) => (
          <Avatar key={name} name={people.plainName(name)} of={name} size="tiny" />
        ))}
      </span>
      {mayCall && (
        <Button look="main" onClick={() => void phone.call(target, false)}>
          {t('calls.join')}
        </Button>
      )}
    </div>
  );
}
