import { useState } from 'react';
import type { EncryptedMember, Encryption } from '../../../../src/client/encryption/encryption.js';
import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import type { Conversation } from '../../../../src/client/types.js';
import { isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { t } from '../../i18n/translate.js';
import { useChat, usePeople, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { asClientError } from '../encryption-failure.js';
import { encryptionOf } from '../encryption-of.js';
import { VerifyScreen } from '../screens/verify-screen.js';
import styles from './conversation.module.css';
import { useMembers } from './use-members.js';

type MemberDecisionsProps = { readonly conversation: Conversation; readonly threadSeq: number | undefined };

/** Asks about each member whom this device doesn't trust, and then offers to send the messages that were held back. */
export function MemberDecisions({ conversation, threadSeq }: MemberDecisionsProps) {
  const { outbox } = useSession().session;
  // The model also changes with the outbox.
  useChat();
  const { id } = conversation;
  const refused = outbox.entries.filter(
    ({ state, target, problem }) =>
      state === 'refused' &&
      target.conversationId === id &&
      problem?.reason === 'ENCRYPTION_CONFIRMATION_NEEDED',
  );
  const turn = [...refused, ...outbox.changes.filter(({ state }) => state === 'refused')]
    .map(({ key }) => key)
    .join();
  const { items, list } = useMembers(id, turn);
  const undecided = items?.filter(({ needsDecision }) => needsDecision) ?? [];
  const { busy, problem, run } = useAction();
  const sendAgain = async () => {
    for (const { key, text } of refused) await outbox.edit(key, text);
  };
  // Otherwise, the conversation beside the thread asks.
  if (threadSeq !== undefined && !refused.some((one) => one.threadSeq === threadSeq)) return null;
  if (undecided.length > 0) {
    return (
      <div className={styles.decisions}>
        {undecided.map((member) => (
          <Decision
            key={member.accountId}
            conversation={conversation}
            member={member}
            onDecided={async () => list?.load()}
          />
        ))}
      </div>
    );
  }
  if (!items || refused.length === 0) return null;
  return (
    <div className={styles.decisions}>
      <div className={styles.resend} role="status">
        <p>{problem || t('encrypted.heldBack', { count: refused.length })}</p>
        <Button look="main" busy={busy} onClick={() => void run(sendAgain)}>
          {t('encrypted.sendNow')}
        </Button>
      </div>
    </div>
  );
}

type DecisionProps = {
  readonly conversation: Conversation;
  readonly member: EncryptedMember;
  readonly onDecided: () => Promise<unknown>;
};

function Decision({ conversation: { id, group }, member, onDecided }: DecisionProps) {
  const { client } = useSession().session;
  const { username, standing, isRetired } = member;
  const name = isolated(usePeople().fullName(username));
  const [isVerifying, setVerifying] = useState(false);
  const { busy, problem, run } = useAction();
  const decide = (action: (encryption: Encryption) => Promise<void>) => () =>
    void run(async () => {
      try {
        await action(await encryptionOf(client));
      } catch (error) {
        throw asClientError(error);
      } finally {
        await onDecided();
      }
    });
  const kind =
    standing === 'disabled'
      ? standing
      : isRetired
        ? 'retired'
        : standing === 'changed' || standing === 'withoutKeys'
          ? standing
          : 'unannounced';
  const wasVerified = kind === 'changed' && member.wasVerified;
  const mayConfirm = kind === 'changed' || kind === 'unannounced';
  const isChannel = group !== undefined && !isEncryptedDirect(id);
  return (
    <div className={styles.decision} role="alert">
      <p>
        <strong>{t('encrypted.paused')}</strong>{' '}
        {wasVerified ? t('keys.verifiedChanged', { name }) : t(`encrypted.decisions.${kind}`, { name })}{' '}
        {mayConfirm && isChannel && group.history === 'all' && t('encrypted.sharesHistory')}
      </p>
      {problem !== '' && <p className={styles.bad}>{problem}</p>}
      <div className={styles.choices}>
        {kind === 'changed' && (
          <Button look={wasVerified ? 'main' : 'quiet'} disabled={busy} onClick={() => setVerifying(true)}>
            {t('encrypted.verify')}
          </Button>
        )}
        {mayConfirm && (
          <Button disabled={busy} onClick={decide(async (encryption) => encryption.confirm(id, member))}>
            {t(`encrypted.confirm.${kind}`)}
          </Button>
        )}
        {isChannel && (
          <Button disabled={busy} onClick={decide(async (encryption) => encryption.exclude(id, member))}>
            {t('encrypted.exclude')}
          </Button>
        )}
        {isChannel && rightsIn(group).moderate && (
          <Button
            disabled={busy}
            onClick={decide(async () => client.groups.removeMember({ conversationId: id, username }))}
          >
            {t('encrypted.remove')}
          </Button>
        )}
      </div>
      {isVerifying && (
        <VerifyScreen
          username={username}
          onClose={() => {
            setVerifying(false);
            void onDecided();
          }}
        />
      )}
    </div>
  );
}
