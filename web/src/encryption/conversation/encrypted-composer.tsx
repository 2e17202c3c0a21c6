import type { ReactNode } from 'react';
import type { Conversation } from '../../../../src/client/types.js';
import { useEncryptionStatus } from '../use-encryption.js';
import { KeysNeeded, hasKeys, lacksKeys } from './keys-needed.js';
import { MemberDecisions } from './member-decisions.js';

type EncryptedComposerProps = {
  readonly conversation: Conversation | undefined;
  readonly threadSeq: number | undefined;
  /** The box for writing. */
  readonly children: ReactNode;
};

/** Shows the box only on a device with keys, and above it whatever keeps messages from being sent. */
export function EncryptedComposer({ conversation, threadSeq, children }: EncryptedComposerProps) {
  const status = useEncryptionStatus();
  return (
    <>
      <KeysNeeded status={status} />
      {hasKeys(status) && conversation && (
        <MemberDecisions conversation={conversation} threadSeq={threadSeq} />
      )}
      {!lacksKeys(status) && children}
    </>
  );
}
