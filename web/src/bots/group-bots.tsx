import { useCallback, useEffect, useMemo, useState } from 'react';
import {
  BotClient,
  maxBotName,
  unmarked,
  type Bot,
  type BotReach,
  type BotScope,
} from '../../../src/client/rpc/bot-client.js';
import { InteractionClient, type SlashCommand } from '../../../src/client/rpc/interaction-client.js';
import type { Group } from '../../../src/client/types.js';
import details from '../ui/styles/details.module.css';
import { useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { TextField } from '../ui/controls/text-field.js';
import { forNames } from '../ui/input/typing.js';
import { useAction } from '../ui/feedback/use-action.js';
import { t } from '../i18n/translate.js';
import { ChannelMaintenance } from '../maintenance/channel-maintenance.js';
import { formatRoute } from '../navigation/route.js';
import { AdditionDialog, type Addition } from './addition-dialog.js';
import { AvailableBots } from './available-bots.js';
import { BotCard } from './bot-card.js';
import { BotProfileDialog } from './bot-profile-dialog.js';
import styles from './bots.module.css';
import { ReachChoice } from './reach-choice.js';
import { RevokeDialog, type Ending } from './revoke-dialog.js';
import { ScopeChoice } from './scope-choice.js';
import { SecretDialog, secretOf, type Secret } from './secret-dialog.js';
import { UrgentChoice } from './urgent-choice.js';
import { BotIcon } from '../ui/icons/icons.js';
import { EmptyState } from '../ui/layout/empty-state.js';

/** Milliseconds between looks at how the hooks are doing. */
const refresh = 5_000;

/** The bots of a group. All members see which programs can read it; owners manage them. */
export function GroupBots({ id, group }: { readonly id: string; readonly group: Group }) {
  const { client } = useSession().session;
  const calls = useMemo(() => BotClient.of(client, id), [client, id]);
  const [bots, setBots] = useState<readonly Bot[]>();
  const [name, setName] = useState('');
  const [scope, setScope] = useState<BotScope>('post');
  const [reach, setReach] = useState<BotReach>('home');
  const [urgent, setUrgent] = useState(false);
  const [addition, setAddition] = useState<Addition>();
  const [edited, setEdited] = useState<Bot>();
  const [commands, setCommands] = useState<readonly SlashCommand[]>([]);
  const [ending, setEnding] = useState<Ending>();
  const [secret, setSecret] = useState<Secret>();
  const [listing, creating] = [useAction(), useAction()];
  const isOwner = group.role === 'owner';
  // Names are for the whole service, so the group's own makes a free one.
  const suggested = `${group.handle.slice(0, 20) || 'team'}-alerts`;
  const wanted = unmarked(name.trim().replace(/\s+/g, '-')) || suggested;

  const read = useCallback(async () => setBots(await calls.list()), [calls]);
  const reload = () => void listing.run(read);
  useEffect(reload, [read, group.memberCount, isOwner]);
  const count = bots?.length ?? 0;
  useEffect(() => {
    if (count > 0)
      void InteractionClient.of(client)
        .listCommands(id)
        .then(setCommands, () => undefined);
  }, [client, id, count]);
  const hasHooks = bots?.some(({ hooks }) => hooks.length > 0) ?? false;
  useEffect(() => {
    if (!hasHooks) return undefined;
    const timer = setInterval(() => void read().catch(() => undefined), refresh);
    return () => clearInterval(timer);
  }, [read, hasHooks]);

  const create = async () => {
    await calls.create(wanted);
    setName('');
    setSecret(
      secretOf(
        await calls.createToken(wanted, scope, '', {
          urgent,
          reach: scope === 'post' ? 'home' : reach,
        }),
      ),
    );
  };

  return (
    <div className={details.form}>
      {isOwner && <p className={details.note}>{t('bots.lead')}</p>}
      {isOwner && !group.readOnly && (
        <p className={details.note}>
          <a href={formatRoute({ page: 'on-call', part: 'integrations' })}>{t('integrations.fromBots')}</a>
        </p>
      )}
      {!isOwner && bots?.length === 0 && (
        <EmptyState icon={<BotIcon size={24} />} title={t('empty.bots')} text={t('empty.groupBotsText')} />
      )}
      {listing.problem !== '' && <Notice look="bad">{listing.problem}</Notice>}
      {count > 0 && !group.readOnly && <ChannelMaintenance id={id} />}
      {bots && bots.length > 0 && (
        <ul className={styles.list} aria-label={t('bots.title')}>
          {bots.map((bot) => (
            <BotCard
              key={bot.accountId}
              bot={bot}
              calls={calls}
              isOwner={isOwner}
              described={commands.filter(
                ({ botId, name: word, description }) =>
                  botId === bot.accountId && (description !== '' || !bot.commands.includes(word)),
              )}
              onEdit={() => setEdited(bot)}
              onAdd={setAddition}
              onEnd={setEnding}
              onResume={(hook) => void listing.run(() => calls.resumeHook(hook.id).then(read))}
            />
          ))}
        </ul>
      )}
      {isOwner && !group.readOnly && (
        <form
          className={styles.fields}
          onSubmit={(event) => {
            event.preventDefault();
            void creating.run(create).then(reload);
          }}
        >
          <TextField
            {...forNames}
            label={t('bots.name')}
            hint={t('bots.nameHint', { username: `${wanted}[bot]` })}
            placeholder={suggested}
            maxLength={maxBotName}
            value={name}
            onValue={setName}
          />
          <ScopeChoice value={scope} onValue={setScope} />
          <ReachChoice scope={scope} value={reach} onValue={setReach} />
          <UrgentChoice scope={scope} value={urgent} onValue={setUrgent} />
          {creating.problem !== '' && <Notice look="bad">{creating.problem}</Notice>}
          <Button type="submit" look="main" busy={creating.busy}>
            {t('bots.create')}
          </Button>
        </form>
      )}
      {isOwner && !group.readOnly && <AvailableBots calls={calls} onAdded={reload} />}
      {edited && (
        <BotProfileDialog
          bot={edited}
          calls={calls}
          onClose={() => {
            setEdited(undefined);
            reload();
          }}
        />
      )}
      {addition && (
        <AdditionDialog
          {...addition}
          calls={calls}
          onClose={() => setAddition(undefined)}
          onAdded={(made) => {
            setAddition(undefined);
            setSecret(made);
            reload();
          }}
        />
      )}
      {ending && (
        <RevokeDialog
          {...ending}
          end={() => ending.end().then(reload)}
          onClose={() => setEnding(undefined)}
        />
      )}
      {secret && <SecretDialog {...secret} onClose={() => setSecret(undefined)} />}
    </div>
  );
}
