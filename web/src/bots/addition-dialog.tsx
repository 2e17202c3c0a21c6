import { useState } from 'react';
import {
  hookEvents,
  type BotClient,
  type BotReach,
  type BotScope,
  type HookEvent,
} from '../../../src/client/rpc/bot-client.js';
import check from '../ui/styles/check.module.css';
import { FormDialog } from '../ui/layout/form-dialog.js';
import { TextField } from '../ui/controls/text-field.js';
import { forNames } from '../ui/input/typing.js';
import { useAction } from '../ui/feedback/use-action.js';
import { t } from '../i18n/translate.js';
import { ReachChoice } from './reach-choice.js';
import { ScopeChoice } from './scope-choice.js';
import { secretOf, type Secret } from './secret-dialog.js';
import { UrgentChoice } from './urgent-choice.js';

export const additions = ['token', 'events', 'command'] as const;
export type Addition = { readonly kind: (typeof additions)[number]; readonly username: string };

type AdditionDialogProps = Addition & {
  readonly calls: BotClient;
  readonly onAdded: (secret: Secret) => void;
  readonly onClose: () => void;
};

/** Gives a bot another token, a hook or a slash command. */
export function AdditionDialog({ kind, username, calls, onAdded, onClose }: AdditionDialogProps) {
  const [scope, setScope] = useState<BotScope>('post');
  const [reach, setReach] = useState<BotReach>('home');
  const [urgent, setUrgent] = useState(false);
  const [label, setLabel] = useState('');
  const [url, setUrl] = useState('');
  const [command, setCommand] = useState('');
  const [events, setEvents] = useState<readonly HookEvent[]>(kind === 'events' ? ['messages'] : []);
  const [withBots, setWithBots] = useState(false);
  const { busy, problem, run } = useAction();
  const add = async () => {
    if (kind === 'token')
      return secretOf(
        await calls.createToken(username, scope, label.trim(), {
          urgent,
          reach: scope === 'post' ? 'home' : reach,
        }),
      );
    const wish = { url: url.trim(), events, command: command.trim().toLowerCase(), withBots };
    return { title: t('bots.secret'), text: (await calls.createHook(username, wish)).secret };
  };
  const toggle = (event: HookEvent) =>
    setEvents(events.includes(event) ? events.filter((one) => one !== event) : [...events, event]);
  return (
    <FormDialog
      title={t(`bots.add.${kind}`)}
      description={username}
      confirm={t('bots.addIt')}
      isReady={kind !== 'events' || events.length > 0}
      busy={busy}
      problem={problem}
      onSubmit={() => void run(async () => onAdded(await add()))}
      onClose={onClose}
    >
      {kind === 'token' && (
        <TextField label={t('bots.label')} value={label} onValue={setLabel} maxLength={64} />
      )}
      {kind === 'token' && <ScopeChoice value={scope} onValue={setScope} />}
      {kind === 'token' && <ReachChoice scope={scope} value={reach} onValue={setReach} />}
      {kind === 'token' && <UrgentChoice scope={scope} value={urgent} onValue={setUrgent} />}
      {kind === 'command' && (
        <TextField
          {...forNames}
          required
          label={t('bots.command')}
          hint={t('bots.commandHint')}
          placeholder="/deploy"
          value={command}
          onValue={setCommand}
        />
      )}
      {kind !== 'token' && (
        <TextField
          required
          type="url"
          label={t('bots.url')}
          placeholder="https://"
          value={url}
          onValue={setUrl}
        />
      )}
      {kind === 'events' && (
        <>
          {hookEvents.map((event) => (
            <label key={event} className={check.check}>
              <input type="checkbox" checked={events.includes(event)} onChange={() => toggle(event)} />
              {t(`bots.events.${event}`)}
            </label>
          ))}
          <label className={check.check}>
            <input type="checkbox" checked={withBots} onChange={() => setWithBots(!withBots)} />
            {t('bots.withBots')}
          </label>
        </>
      )}
    </FormDialog>
  );
}
