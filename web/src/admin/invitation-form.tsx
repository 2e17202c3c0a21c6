import { useState } from 'react';
import { serverClock } from '../../../src/client/transport/server-clock.js';
import type { ServiceInvitation, ServiceSettings } from '../../../src/client/types.js';
import { day } from '../../../src/platform/time/durations.js';
import { t } from '../i18n/translate.js';
import { linkOrigin } from '../session/service-addresses.js';
import { Button } from '../ui/controls/button.js';
import { RadioGroup } from '../ui/controls/radio-group.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import styles from './fields.module.css';
import { GroupChoice, type ChosenGroup } from './group-choice.js';
import { LocalLinkWarning } from './invitations/local-link-warning.js';
import { useAdmin } from './use-admin.js';

type InvitationFormProps = {
  readonly settings: ServiceSettings;
  readonly onCreated: (invitation: ServiceInvitation & { readonly link: string }) => void;
};

const roles = ['member', 'guest'] as const;

/** Creates an invitation to the service, within the limits of its settings. */
export function InvitationForm({ settings, onCreated }: InvitationFormProps) {
  const admin = useAdmin();
  const [uses, setUses] = useState('1');
  const [days, setDays] = useState(String(Math.min(7, settings.invitationDays)));
  const [role, setRole] = useState<(typeof roles)[number]>('member');
  const [groups, setGroups] = useState<readonly ChosenGroup[]>([]);
  const { busy, problem, run } = useAction();
  const create = async () => {
    const limits = { maxUses: Number(uses), expireTime: serverClock.time() + Number(days) * day };
    onCreated(await admin.createInvitation({ ...limits, role, groups: groups.map(({ id }) => id) }));
  };
  return (
    <div className={styles.fields}>
      {settings.registration === 'closed' && <Notice look="warn">{t('admin.setup.closed')}</Notice>}
      <LocalLinkWarning link={linkOrigin()} />
      <RadioGroup
        label={t('forms.letsIn')}
        value={uses}
        onValue={setUses}
        options={upTo([1, 10, 50], settings.invitationUses || Infinity).map((count) => [
          String(count),
          t('common.people', { count }),
        ])}
      />
      <RadioGroup
        label={t('details.worksFor')}
        value={days}
        onValue={setDays}
        options={upTo([1, 7, 30], settings.invitationDays).map((count) => [
          String(count),
          t('times.days', { count }),
        ])}
      />
      <RadioGroup
        label={t('admin.role')}
        value={role}
        onValue={setRole}
        options={roles.map((one) => [one, t(`admin.roles.${one}`)])}
      />
      <GroupChoice
        label={t('admin.groups')}
        value={groups}
        onValue={setGroups}
        hint={role === 'guest' ? t('admin.setup.guestGroups') : t('admin.setup.memberGroups')}
      />
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <Button look="main" busy={busy} onClick={() => void run(create)}>
        {t('admin.createInvitation')}
      </Button>
    </div>
  );
}

function upTo(counts: readonly number[], most: number): readonly number[] {
  return [...new Set(counts.map((count) => Math.min(count, most)))];
}
