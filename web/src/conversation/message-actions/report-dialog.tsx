import { useState } from 'react';
import { BlockClient } from '../../../../src/client/rpc/block-client.js';
import { maxReason } from '../../../../src/client/rules/limits.js';
import type { Message } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { announce } from '../../ui/feedback/announcer.js';
import { t } from '../../i18n/translate.js';
import check from '../../ui/styles/check.module.css';
import { FormDialog } from '../../ui/layout/form-dialog.js';
import { TextField } from '../../ui/controls/text-field.js';
import { useAction } from '../../ui/feedback/use-action.js';

type ReportDialogProps = { readonly message: Message; readonly onClose: () => void };

/** Reports a message to the service's administrators, and to the moderators of its group. */
export function ReportDialog({ message, onClose }: ReportDialogProps) {
  const { session, model } = useSession();
  const { conversationId, seq, sender, senderId, senderDeleted } = message;
  const name = usePeople().fullName(sender);
  const [reason, setReason] = useState('');
  const [blocks, setBlocks] = useState(false);
  const { busy, problem, run } = useAction();
  const report = async () => {
    const calls = BlockClient.of(session.client);
    const isDone = await run(async () => {
      await calls.report({ conversationId, seq, reason: reason.trim() });
      if (blocks) await calls.block(sender);
    });
    if (!isDone) return;
    announce(t('messages.isReported'));
    onClose();
  };
  return (
    <FormDialog
      title={t('messages.reportThis')}
      description={isEncrypted(conversationId) ? t('encrypted.report') : t('messages.reportText')}
      confirm={t('messages.report')}
      busy={busy}
      problem={problem}
      onSubmit={() => void report()}
      onClose={onClose}
    >
      {!isEncrypted(conversationId) && (
        <TextField
          label={t('messages.whatIsWrong')}
          placeholder={t('messages.optional')}
          autoComplete="off"
          maxLength={maxReason}
          value={reason}
          onValue={setReason}
        />
      )}
      {!senderDeleted && !model.blocked.has(senderId) && (
        <label className={check.check}>
          <input type="checkbox" checked={blocks} onChange={() => setBlocks(!blocks)} />
          {t('messages.alsoBlock', { name })}
        </label>
      )}
    </FormDialog>
  );
}
