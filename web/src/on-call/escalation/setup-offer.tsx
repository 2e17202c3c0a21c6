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

/** For the overview, and only for owners. Renders nothing once paging is set up, or if the server can't say. */
export function MissingPaging() {
  return useServiceRole() === 'owner' && <OwnerOffer />;
}

function OwnerOffer() {
  const { client } = useSession().session;
  const { value } = useLoaded(
    useCallback(async (signal: AbortSignal) => EscalationPathClient.of(client).list({ signal }), [client]),
  );
  return value && lacksPaging(value) && <SetupOffer isInline />;
}
