import { useState } from 'react';
import { threadKey } from '../../../../src/client/rules/thread-key.js';
import type { PollInput } from '../../../../src/model/content/content.js';
import { fallbackText } from '../../../../src/model/content/fallback.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { t } from '../../i18n/translate.js';
import { MentionAllDialog } from '../mentions/mention-all-dialog.js';
import type { NewMessage } from '../../model/messages/new-message.js';
import { mentionAllCount } from '../mentions/mention-all-count.js';
import { PollForm } from './poll-form.js';
import { draftedPoll, usePollDraft } from './use-poll-draft.js';

type PollDialogProps = { readonly message: NewMessage; readonly onClose: () => void };

const empty: PollInput = { type: 'poll', question: '', options: [{ text: '' }, { text: '' }], single: false };

/** Sends a new poll. */
export function PollDialog({ message, onClose }: PollDialogProps) {
  const { timeline } = message;
  const { conversation } = timeline.getSnapshot();
  const draft = usePollDraft(threadKey(timeline.conversationId ?? '', timeline.threadSeq), empty);
  const [called, setCalled] = useState(0);
  const action = useAction();
  const content = draftedPoll(draft);
  const text = fallbackText(content);
  const finish = () => {
    draft.discard();
    onClose();
  };
  const send = (isAsked = false) => {
    const extras = message.extras();
    if (!extras) return;
    const place = { threadSeq: timeline.threadSeq, alsoToGroup: extras.alsoToGroup };
    const others = isAsked ? 0 : mentionAllCount(text, conversation?.group, place);
    setCalled(others);
    if (others > 0) return;
    void action.run(async () => {
      await timeline.send(text, { ...extras, content });
      message.onGone();
      finish();
    });
  };
  return (
    <Dialog title={t('messages.poll.create')} description={t('messages.poll.explanation')} onClose={onClose}>
      <PollForm
        draft={draft}
        action={action}
        submitLabel={t('messages.poll.send')}
        onSubmit={send}
        onCancel={finish}
      />
      {called > 0 && (
        <MentionAllDialog
          count={called}
          text={text}
          group={conversation?.title ?? ''}
          onClose={() => setCalled(0)}
          onSend={() => send(true)}
        />
      )}
    </Dialog>
  );
}
