import type { Conversation } from '../../../../src/client/types.js';
import { markUnread } from '../../model/conversations/mark-unread.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { UnreadIcon } from '../../ui/icons/icons.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { t } from '../../i18n/translate.js';

/** Marks the conversation as unread and closes it, because it would be read at once. */
export function MarkUnreadButton({ conversation: { id } }: { readonly conversation: Conversation }) {
  const session = useSession();
  const { busy, problem, run } = useAction();
  return (
    <>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <Button busy={busy} onClick={() => void run(() => markUnread(session, id, true))}>
        <UnreadIcon size={18} />
        {t('common.markUnread')}
      </Button>
    </>
  );
}
