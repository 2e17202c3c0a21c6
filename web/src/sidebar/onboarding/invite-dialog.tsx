import { useCallback, useEffect, useState } from 'react';
import { t } from '../../i18n/translate.js';
import { formatRoute } from '../../navigation/route.js';
import { RadioGroup } from '../../ui/controls/radio-group.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import { useReturnFocus } from '../../ui/input/use-return-focus.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import { InvitationForm } from '../../admin/invitation-form.js';
import styles from '../../admin/fields.module.css';
import { AddressForm } from '../../admin/invitations/address-form.js';
import { MissingMail } from '../../admin/invitations/missing-mail.js';
import { useInvitations } from '../../admin/invitations/use-invitations.js';
import { LinkDialog, type ShownLink } from '../../admin/link-dialog.js';
import { useAdmin } from '../../admin/use-admin.js';

const ways = ['link', 'email'] as const;

/** Invites people by email, or creates an invitation and shows its link. */
export function InviteDialog({ onClose }: { readonly onClose: () => void }) {
  const admin = useAdmin();
  const invitations = useInvitations();
  const load = useCallback(
    async (signal: AbortSignal) => {
      const [settings, page] = await Promise.all([
        admin.settings({ signal }),
        // Links also work if this fails.
        invitations.list({ pageSize: 1 }, { signal }).catch(() => undefined),
      ]);
      const unaddressed = page?.counts.noAddress ?? 0;
      const hasUnused = unaddressed + (page?.waiting ?? 0) > 0;
      return { settings, hasMail: page?.mailAvailable === true, unaddressed, hasUnused };
    },
    [admin, invitations],
  );
  const { value, problem } = useLoaded(load);
  const [way, setWay] = useState<(typeof ways)[number]>('link');
  const [isMailNew, setMailNew] = useState(false);
  const [shown, setShown] = useState<ShownLink>();
  // The link's dialog can't return the focus, because the button that opened it is gone.
  const returnFocus = useReturnFocus();
  useEffect(() => returnFocus, []);
  if (shown) return <LinkDialog shown={shown} onClose={onClose} />;
  const hasMail = isMailNew || value?.hasMail === true;
  return (
    <Dialog title={t('sidebar.invite')} onClose={onClose}>
      {value && (
        <div className={styles.fields}>
          <RadioGroup
            label={t('invite.way')}
            value={way}
            onValue={setWay}
            options={ways.map((one) => [one, t(`invite.ways.${one}`)])}
          />
          {way === 'link' && value.hasUnused && (
            <Notice look="warn">{t('setup.people.linkAfterImport')}</Notice>
          )}
          {way === 'link' && <InvitationForm settings={value.settings} onCreated={setShown} />}
          {way === 'email' && !hasMail && <MissingMail onDone={() => setMailNew(true)} />}
          {way === 'email' && hasMail && (
            <>
              <AddressForm canSend unaddressed={value.unaddressed} />
              <a href={formatRoute({ page: 'admin', part: 'invitations' })}>{t('invite.seeList')}</a>
            </>
          )}
        </div>
      )}
      {!value && (problem === '' ? <PaneLoading /> : <Notice look="bad">{problem}</Notice>)}
    </Dialog>
  );
}
