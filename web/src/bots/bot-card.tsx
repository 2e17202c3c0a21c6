import type { ReactNode } from 'react';
import type { Bot, BotClient, Hook } from '../../../src/client/rpc/bot-client.js';
import type { SlashCommand } from '../../../src/client/rpc/interaction-client.js';
import { formatRoute } from '../navigation/route.js';
import details from '../ui/styles/details.module.css';
import { Avatar } from '../people/avatar.js';
import { IconButton } from '../ui/controls/icon-button.js';
import { PlusIcon, TrashIcon } from '../ui/icons/icons.js';
import { shortDate } from '../ui/time/times.js';
import { t } from '../i18n/translate.js';
import { additions, type Addition } from './addition-dialog.js';
import styles from './bots.module.css';
import type { Ending } from './revoke-dialog.js';

type BotCardProps = {
  readonly bot: Bot;
  readonly calls: BotClient;
  readonly isOwner: boolean;
  /** The commands that the bot has registered itself. */
  readonly described: readonly SlashCommand[];
  readonly onEdit: () => void;
  readonly onAdd: (addition: Addition) => void;
  readonly onEnd: (ending: Ending) => void;
  readonly onResume: (hook: Hook) => void;
};

/** One bot. Owners also see and change its tokens and hooks. */
export function BotCard({ bot, calls, isOwner, described, onEdit, onAdd, onEnd, onResume }: BotCardProps) {
  const { username, reads, commands, tokens, hooks } = bot;
  const remove = () =>
    onEnd({
      question: t('bots.removeQuestion', { name: username }),
      text: bot.external ? t('bots.external') : t('bots.removeText'),
      label: t('bots.remove'),
      end: () => calls.remove(username),
    });
  const row = (id: string, what: string, more: ReactNode, end: Ending['end']) => (
    <li key={id} className={styles.row}>
      <div className={styles.text}>
        <p className={styles.what}>{what}</p>
        {more}
      </div>
      <button
        type="button"
        className={styles.link}
        aria-label={t('bots.endThis', { what })}
        onClick={() =>
          onEnd({
            question: t('bots.endQuestion', { what }),
            text: t('bots.endText'),
            label: t('bots.end'),
            end,
          })
        }
      >
        {t('bots.end')}
      </button>
    </li>
  );
  return (
    <li className={styles.card}>
      <div className={styles.row}>
        <Avatar name={username} size="small" />
        <div className={styles.text}>
          <h3 className={styles.name}>{username}</h3>
          {bot.displayName && <p className={details.note}>{bot.displayName}</p>}
          {bot.external && <p className={details.note}>{t('bots.external')}</p>}
          <p className={details.note}>{reads ? t('bots.reads') : t('bots.readsNothing')}</p>
          {described.map(({ name, description }) => (
            <p key={name} className={details.note}>{`/${name} ${description}`}</p>
          ))}
          {commands.length > 0 && !isOwner && (
            <p className={details.note}>
              {t('bots.answers', { commands: commands.map((one) => `/${one}`).join(', ') })}
            </p>
          )}
          {(bot.available === true ||
            bot.external === true ||
            tokens.some(({ reach }) => reach === 'all')) && (
            <a className={styles.link} href={formatRoute({ page: 'with', username })}>
              {t('details.writeTo', { name: username })}
            </a>
          )}
        </div>
        {isOwner && (
          <IconButton label={t('bots.removeBot', { name: username })} onClick={remove}>
            <TrashIcon size={18} />
          </IconButton>
        )}
      </div>
      {tokens.length + hooks.length > 0 && (
        <ul>
          {tokens.map(({ id, scope, label, createTime, urgent, urgentAlerts, reach, creatorGone }) => {
            const note = [
              label,
              reach === 'all' ? t('bots.reachAll') : '',
              urgent ? t('bots.pagesAll') : urgentAlerts ? t('bots.urgentAlerts') : '',
              t('bots.since', { day: shortDate(createTime) }),
            ]
              .filter(Boolean)
              .join(' · ');
            const more = (
              <>
                <p className={details.note}>{note}</p>
                {creatorGone && <p className={styles.problem}>{t('bots.tokenCreatorGone')}</p>}
              </>
            );
            return row(id, t(`bots.tokens.${scope}`), more, () => calls.revokeToken(username, id));
          })}
          {hooks.map((hook) => {
            const what = hook.command
              ? `/${hook.command}`
              : hook.events.map((one) => t(`bots.events.${one}`)).join(' · ');
            const more = <HookState hook={hook} onResume={() => onResume(hook)} />;
            return row(hook.id, what, more, () => calls.deleteHook(hook.id));
          })}
        </ul>
      )}
      {isOwner && !bot.external && (
        <div className={styles.additions}>
          <button type="button" className={styles.link} onClick={onEdit}>
            {t('bots.profile')}
          </button>
          {additions.map((kind) => (
            <button
              key={kind}
              type="button"
              className={styles.link}
              onClick={() => onAdd({ kind, username })}
            >
              <PlusIcon size={14} />
              {t(`bots.add.${kind}`)}
            </button>
          ))}
        </div>
      )}
    </li>
  );
}

function HookState({ hook, onResume }: { readonly hook: Hook; readonly onResume: () => void }) {
  const { url, command, lastNumber, problem, stopped, withBots, creatorGone } = hook;
  return (
    <>
      <p className={details.note}>
        {[url, withBots && t('bots.withBots'), t('bots.sent', { count: lastNumber })]
          .filter(Boolean)
          .join(' · ')}
      </p>
      {creatorGone && <p className={styles.problem}>{t('bots.hookCreatorGone')}</p>}
      {problem !== '' && (
        <p className={styles.problem}>
          {stopped ? t('bots.stopped') : t('bots.failing')} <span lang="en">{problem}</span>
        </p>
      )}
      {problem !== '' && command === '' && (
        <button type="button" className={styles.link} onClick={onResume}>
          {t('bots.resume')}
        </button>
      )}
    </>
  );
}
