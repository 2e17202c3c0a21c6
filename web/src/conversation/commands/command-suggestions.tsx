import { useCallback, useState, type RefObject } from 'react';
import { InteractionClient } from '../../../../src/client/rpc/interaction-client.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import { typeInto } from '../../ui/input/typing.js';
import { SuggestionMenu } from '../../ui/menus/suggestion-menu.js';
import { builtInCommands, builtInNames, isOffered } from './built-in-commands.js';
import styles from './command-suggestions.module.css';

type CommandSuggestionsProps = {
  readonly field: RefObject<HTMLTextAreaElement | null>;
  readonly query: string;
  readonly conversationId: string | undefined;
  readonly isGroup: boolean;
};

type Entry = { readonly usage?: string; readonly description: string; readonly bot?: string };

/** The app's own commands, and those of the conversation's bots, which replace any of the same name. */
export function CommandSuggestions({ field, query, conversationId, isGroup }: CommandSuggestionsProps) {
  const { client } = useSession().session;
  const [isDismissed, setDismissed] = useState(false);
  const load = useCallback(
    async (signal: AbortSignal) =>
      conversationId === undefined || isEncrypted(conversationId)
        ? []
        : InteractionClient.of(client).listCommands(conversationId, { signal }),
    [client, conversationId],
  );
  const { value: ofBots = [] } = useLoaded(load);
  const entries = new Map<string, Entry>();
  for (const name of builtInNames.filter(
    (one) => isOffered(one, conversationId) && (isGroup || !builtInCommands[one].needsGroup),
  ))
    entries.set(name, {
      ...(name !== 'leave' && { usage: t(`commands.usage.${name}`) }),
      description: t(`commands.about.${name}`),
    });
  for (const command of ofBots) entries.set(command.name, command);
  const options = [...entries]
    .filter(([name]) => name.startsWith(query.toLowerCase()))
    .map(([name, { usage, description, bot }]) => ({
      name,
      view: (
        <span className={styles.command}>
          <span className={styles.typed}>
            <bdi dir="ltr">
              /{name} <span className={styles.usage}>{usage}</span>
            </bdi>
          </span>{' '}
          <span className={styles.about}>{[description, bot].filter(Boolean).join(' · ')}</span>
        </span>
      ),
    }));
  if (options.length === 0 || isDismissed) return null;
  return (
    <div className={styles.place}>
      <SuggestionMenu
        field={field}
        query={query}
        options={options}
        label={t('messages.bot.commands')}
        sendsComplete
        onPick={(name) => {
          if (!field.current) return;
          field.current.select();
          typeInto(field.current, `/${name} `);
        }}
        onDismiss={() => setDismissed(true)}
      />
    </div>
  );
}
