import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import type { Conversation, Group } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { Button } from '../../ui/controls/button.js';
import { go } from '../../navigation/route.js';
import { t } from '../../i18n/translate.js';

type InviteLinksProps = { readonly conversation: Conversation; readonly group: Group };

/** At the beginning of a group: how others come into it. */
export function InviteLinks({ conversation: { id }, group }: InviteLinksProps) {
  if (!rightsIn(group).add) return null;
  return (
    <>
      <Button onClick={() => go({ page: 'conversation', id, part: 'add' })}>{t('messages.addPeople')}</Button>
      {!isEncrypted(id) && (
        <Button onClick={() => go({ page: 'conversation', id, part: 'invitations' })}>
          {t('messages.inviteByLink')}
        </Button>
      )}
    </>
  );
}
