import { BlockClient } from '../../../../src/client/rpc/block-client.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { t } from '../../i18n/translate.js';
import styles from './blocked-note.module.css';
import { shownName, type Partner } from '../../model/conversations/partner.js';

/** Shown in place of the text field if the user blocks the other person. */
export function BlockedNote({ partner }: { readonly partner: Partner }) {
  const { session } = useSession();
  const { busy, problem, run } = useAction();
  const { username = '' } = partner;
  return (
    <div className={styles.note} role="status">
      <p>{problem || t('messages.blockedNote', { name: shownName(partner) })}</p>
      <Button busy={busy} onClick={() => void run(() => BlockClient.of(session.client).unblock(username))}>
        {t('common.unblock')}
      </Button>
    </div>
  );
}
