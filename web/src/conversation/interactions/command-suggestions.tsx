import { useEffect, useState } from 'react';
import type { RefObject } from 'react';
import { InteractionClient } from '../../../../src/client/rpc/interaction-client.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import type { SlashCommand } from '../../../../src/client/rpc/interaction-client.js';
import { typeInto } from '../../ui/input/typing.js';
import { SuggestionMenu } from '../../ui/menus/suggestion-menu.js';
import styles from '../../ui/menus/suggestion-menu.module.css';

export function CommandSuggestions({
  field,
  query,
  conversationId,
}: {
  readonly field: RefObject<HTMLTextAreaElement | null>;
  readonly query: string;
  readonly conversationId: string;
}) {
  const { client } = useSession().session;
  const [commands, setCommands] = useState<readonly SlashCommand[]>([]);
  useEffect(() => {
    const stop = new AbortController();
    InteractionClient.of(client)
      .listCommands(conversationId, { signal: stop.signal })
      .then(setCommands)
      .catch(() => undefined);
    return () => stop.abort();
  }, [client, conversationId]);
  const options = [...new Map(commands.map(({ name, description, bot }) => [name, description || bot]))]
    .filter(([name]) => name.startsWith(query.toLowerCase()))
    .slice(0, 8)
    .map(([name, note]) => ({
      name,
      view: (
        <>
          /{name} <span className={styles.note}>{note}</span>
        </>
      ),
    }));
  if (options.length === 0) return null;
  return (
    <div className={styles.inBox}>
      <SuggestionMenu
        {...{ field, query, options }}
        label={t('messages.bot.commands')}
        onPick={(name) => {
          if (!field.current) return;
          field.current.select();
          typeInto(field.current, `/${name} `);
        }}
        onDismiss={() => setCommands([])}
      />
    </div>
  );
}
