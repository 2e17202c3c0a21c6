import { useCallback } from 'react';
import { EscalationPathClient } from '../../../../src/client/integrations/escalation-path-client.js';
import { t } from '../../i18n/translate.js';
import { formatRoute } from '../../navigation/route.js';
import { useServiceRole } from '../../session/service-role.js';
import { useSession } from '../../session/session-context.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import { PhoneIcon } from '../../ui/icons/icons.js';
import { EmptyState } from '../../ui/layout/empty-state.js';
import styles from './escalation.module.css';
import { lacksPaging } from './verdict.js';

/** Leads the workspace's owners to the guided setup, and tells others to ask one. */
export function SetupOffer({ isInline }: { readonly isInline: boolean }) {
  const isOwner = useServiceRole() === 'owner';
  return (
    <EmptyState
      isInline={isInline}
      icon={<PhoneIcon size={isInline ? 20 : 24} />}
      title={t('paths.none')}
      text={t(isOwner ? 'paths.noneText' : 'paths.askOwner')}
    >
      {isOwner && (
        <a className={styles.setUp} href={formatRoute({ page: 'setup', part: 'paging' })}>
          {t('pagingSetup.title')}
        </a>
      )}
    </EmptyState>
  );
}

/** For the overview. Renders nothing once paging is set up, or if that is unknown. */
export function MissingPaging() {
  const { client } = useSession().session;
  const isOwner = useServiceRole() === 'owner';
  const { value } = useLoaded(
    useCallback(async (signal: AbortSignal) => EscalationPathClient.of(client).list({ signal }), [client]),
  );
  // A provider shows that somebody has set up paging, perhaps in channels that this member isn't in.
  return value && lacksPaging(value) && (isOwner || !value.hasProvider) && <SetupOffer isInline />;
}
