import { useEffect, useState } from 'react';
import rows from '../ui/styles/settings-row.module.css';
import { BotAdminClient, type BotMaker, type ManagedBot } from '../../../src/client/rpc/bot-admin-client.js';
import { t } from '../i18n/translate.js';
import { useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { Section } from '../ui/layout/section.js';
import { exactTime } from '../ui/time/times.js';
import { RevokeDialog } from './revoke-dialog.js';
import { BotIcon } from '../ui/icons/icons.js';
import { EmptyState } from '../ui/layout/empty-state.js';

/** For administrators: all bots, and the people who have made their tokens and hooks. */
export function BotsTab() {
  const { client } = useSession().session;
  const [listed, setBots] = useState<readonly ManagedBot[]>();
  const bots = listed ?? [];
  const [leaver, setLeaver] = useState<BotMaker>();
  const { problem, run } = useAction();
  const reload = () => void run(async () => setBots(await BotAdminClient.of(client).list()));
  useEffect(reload, [client]);
  const credentials = bots.flatMap((bot) => bot.credentials);
  const makers = new Map(credentials.map(({ maker }) => [maker?.accountId, maker]));
  return (
    <>
      <Section title={t('admin.parts.bots')} lead={t('bots.adminLead')}>
        {problem !== '' && <Notice look="bad">{problem}</Notice>}
        {listed?.length === 0 && (
          <EmptyState icon={<BotIcon />} title={t('empty.bots')} text={t('empty.botsText')} isInline />
        )}
        <ul className={rows.list}>
          {bots.map(({ username, maker, groups, useTime }) => (
            <li key={username} className={rows.row}>
              <div className={rows.text}>
                <p className={rows.name}>{username}</p>
                <p className={rows.note}>{groups.join(', ')}</p>
                <p
                  className={rows.note}
                >{`${makerText(maker)} · ${t('bots.lastUse')}: ${useTime === null ? '–' : exactTime(useTime)}`}</p>
              </div>
            </li>
          ))}
        </ul>
      </Section>
      {makers.size > 0 && (
        <Section title={t('bots.credentials')}>
          <ul className={rows.list}>
            {[...makers].map(([id, maker]) => (
              <li key={id ?? ''} className={rows.row}>
                <div className={rows.text}>
                  <p className={rows.name}>{makerText(maker)}</p>
                  {credentials
                    .filter((one) => one.maker?.accountId === id)
                    .map(({ bot, name, creatorGone }, i) => (
                      <p key={i} className={rows.note}>
                        {[bot, name, creatorGone && t('bots.creatorGone')].filter(Boolean).join(' · ')}
                      </p>
                    ))}
                </div>
                {maker && (
                  <Button
                    aria-label={t('bots.endThis', { what: makerText(maker) })}
                    onClick={() => setLeaver(maker)}
                  >
                    {t('bots.end')}
                  </Button>
                )}
              </li>
            ))}
          </ul>
        </Section>
      )}
      {leaver && (
        <RevokeDialog
          question={t('bots.endQuestion', { what: `${t('bots.credentials')} · ${makerText(leaver)}` })}
          text={makers.has(undefined) ? `${t('bots.endText')} ${t('bots.unknownStay')}` : t('bots.endText')}
          label={t('bots.end')}
          end={() => BotAdminClient.of(client).revoke({ accountId: leaver.accountId }).then(reload)}
          onClose={() => setLeaver(undefined)}
        />
      )}
    </>
  );
}

function makerText(maker: BotMaker | undefined): string {
  return maker ? `${t('bots.maker')}: ${maker.username || t('log.deletedAccount')}` : t('bots.makerUnknown');
}
