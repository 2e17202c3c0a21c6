import { createEncryptedChannel } from '../../../client-node/node-encryption.js';
import type { ChatClient } from '../../../client/chat-client.js';
import { ClientError } from '../../../client/client-error.js';
import type { Conversation, Group } from '../../../client/types.js';
import { FormPanel } from '../../widgets/form-panel.js';
import { FieldError, sentence } from '../../widgets/form.js';
import type { PanelHost } from '../../widgets/panel.js';
import { withSimilarNames } from '../../widgets/similar-names-hint.js';
import { namesIn } from './group-panel.js';

/** Creates a group. */
export class NewGroupPanel extends FormPanel {
  constructor(
    host: PanelHost,
    {
      client,
      people = '',
      encryptedHistory: history,
      onCreated,
    }: {
      readonly client: ChatClient;
      /** Who is in the field for the other members at the beginning. */
      readonly people?: string;
      /** Makes the channel encrypted, with this history for new members. */
      readonly encryptedHistory?: Group['history'] | undefined;
      readonly onCreated: (group: Conversation) => void;
    },
  ) {
    // The same for each attempt, so that a lost answer does not lead to two groups.
    const clientGroupId = client.random.id();
    super(host, {
      title: history ? 'New encrypted channel' : 'New channel',
      text:
        (history
          ? "Everyone you add must have set up encryption. The title and handle aren't encrypted. "
          : '') +
        'Separate usernames with spaces. The handle is an optional short name for the channel. For example, enter "ops" for #ops.',
      fields: [{ label: 'Title' }, { label: 'People', value: people }, { label: 'Handle' }],
      doing: 'Creating…',
      submit: async ([title = '', others = '', name = '']) => {
        const handle = name.trim().replace(/^#/, '');
        const usernames = namesIn(others);
        const unnamed = title.trim() === '' && usernames.length > 0;
        const request = { title: title.trim(), unnamed, handle, usernames, clientGroupId };
        const creating = history
          ? createEncryptedChannel(client, { title: request.title, handle, usernames, history })
          : client.groups.create(request);
        const created = await creating.catch(async (error: unknown) => {
          const field = fieldOf(error);
          const explained = await withSimilarNames(client, error, others.trim());
          throw field === undefined
            ? explained
            : new FieldError(field, sentence(explained), { cause: error });
        });
        onCreated(created);
      },
    });
  }
}

/** The field that an error is about, if it says that. */
function fieldOf(error: unknown): number | undefined {
  if (!(error instanceof ClientError)) return undefined;
  const about = [/^TITLE_/, /^(ACCOUNT|USERNAMES?)_/, /^HANDLE_/].findIndex((one) => one.test(error.reason));
  return about < 0 ? undefined : about;
}
