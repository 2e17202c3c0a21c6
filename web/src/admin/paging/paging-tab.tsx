import {
  ContactClient,
  type PagingStatus,
  type PagingUpdate,
} from '../../../../src/client/rpc/contact-client.js';
import {
  PagingProviderClient,
  providerNames,
  type ProviderSetup,
} from '../../../../src/client/integrations/paging-provider-client.js';
import { t } from '../../i18n/translate.js';
import { formatRoute } from '../../navigation/route.js';
import { useStanding } from '../../session/service-role.js';
import { useSession } from '../../session/session-context.js';
import { useLiveList, type ListSource } from '../../session/use-live-list.js';
import { usePolling } from '../../session/use-polling.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import { Section } from '../../ui/layout/section.js';
import { StatusRows } from '../../ui/layout/status-row.js';
import rows from '../../ui/styles/settings-row.module.css';
import { PagingLimits } from './paging-limits.js';
import { PagingOffer } from './paging-offer.js';
import { ProviderRow } from './provider-row.js';

const pagingStatus: ListSource<PagingStatus & { readonly setups: readonly ProviderSetup[] }> = {
  load: async (client, signal) => {
    const [status, setups] = await Promise.all([
      ContactClient.of(client).paging({ signal }),
      PagingProviderClient.of(client).list({ signal }),
    ]);
    return [{ ...status, setups }];
  },
  changed: () => false,
};

/** Milliseconds between two loads. */
const refreshInterval = 15_000;

/** The providers behind people's contact methods, and what the workspace lets them send. */
export function PagingTab() {
  const { client } = useSession().session;
  const { items: [status] = [], list, problem } = useLiveList(pagingStatus);
  usePolling(list, refreshInterval);
  const isOwner = useStanding()?.role === 'owner';
  const text = useAction();
  if (!status && problem === '') return <PaneLoading />;
  if (!status) return <Notice look="warn">{problem}</Notice>;
  const { providers, settings, setups } = status;
  const configured = providers.filter(({ state }) => state !== 'notConfigured');
  const update = async (change: PagingUpdate) => {
    await ContactClient.of(client).updatePaging(change);
    await list?.load();
  };
  return (
    <>
      <Section title={t('paging.providers')} lead={t('paging.lead')}>
        {problem !== '' && <Notice look="warn">{t('contact.stale', { problem })}</Notice>}
        {configured.length === 0 && <Notice look="warn">{t('paging.none')}</Notice>}
        {configured.length === 0 && isOwner && <PagingOffer />}
        <StatusRows>
          {providerNames.map((provider) => (
            <ProviderRow
              key={provider}
              provider={provider}
              setup={setups.find((one) => one.provider === provider)}
              status={status}
              onChange={async () => list?.load()}
            />
          ))}
        </StatusRows>
        {!isOwner && <p className={rows.note}>{t('paging.ownersOnly')}</p>}
        {configured.length > 0 && (
          <p className={rows.note}>
            <a href={formatRoute({ page: 'settings', part: 'contact' })}>{t('paging.testLink')}</a>
          </p>
        )}
      </Section>
      {configured.length > 0 && (
        <Section title={t('paging.text')} lead={t('paging.textLead')}>
          <label className={rows.row}>
            <div className={rows.text}>
              <p>{t('paging.allowText')}</p>
              <p className={rows.note}>{t('paging.allowTextHint')}</p>
            </div>
            <input
              type="checkbox"
              className={rows.check}
              checked={settings.withText}
              onChange={({ target }) => void text.run(async () => update({ withText: target.checked }))}
            />
          </label>
          {text.problem !== '' && <Notice look="bad">{text.problem}</Notice>}
        </Section>
      )}
      {configured.some(({ kind }) => kind === 'sms' || kind === 'voice') && (
        <PagingLimits settings={settings} onSave={update} />
      )}
    </>
  );
}
