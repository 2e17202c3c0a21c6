import { useState } from 'react';
import { maxBotName, unmarked } from '../../../../../src/client/rpc/bot-client.js';
import type { CreatedIntegration } from '../../../../../src/client/integrations/integration-client.js';
import type { Conversation } from '../../../../../src/client/types.js';
import { t } from '../../../i18n/translate.js';
import { ChannelField } from '../../../maintenance/channel-field.js';
import { TextField } from '../../../ui/controls/text-field.js';
import { useAction } from '../../../ui/feedback/use-action.js';
import { forNames } from '../../../ui/input/typing.js';
import { FormDialog } from '../../../ui/layout/form-dialog.js';
import { useIntegrationClient } from '../shared/use-integration-client.js';

type CreateDialogProps = {
  /** Where the user may create one. */
  readonly channels: readonly Conversation[];
  readonly onCreated: (created: CreatedIntegration) => void;
  readonly onClose: () => void;
};

const example = 'prometheus';

export function CreateDialog({ channels, onCreated, onClose }: CreateDialogProps) {
  const client = useIntegrationClient();
  const [typed, setTyped] = useState('');
  const [conversationId, setConversationId] = useState((channels.length === 1 ? channels[0]?.id : '') ?? '');
  const [isChecked, setChecked] = useState(false);
  const { busy, problem, run } = useAction();
  const name = unmarked(typed.trim().replace(/\s+/g, '-'));
  const submit = () => {
    setChecked(true);
    if (conversationId === '') return;
    void run(async () => {
      onCreated(await client.create(conversationId, name));
      onClose();
    });
  };
  return (
    <FormDialog
      title={t('integrations.new')}
      description={t('integrations.newText')}
      confirm={t('common.create')}
      busy={busy}
      problem={problem}
      onSubmit={submit}
      onClose={onClose}
    >
      <TextField
        {...forNames}
        label={t('common.name')}
        hint={t('integrations.nameHint', { username: `${name || example}[bot]` })}
        placeholder={example}
        autoFocus
        required
        maxLength={maxBotName}
        value={typed}
        onValue={setTyped}
      />
      <ChannelField
        channels={channels}
        hint={t('monitors.channelHint')}
        problem={isChecked && conversationId === '' ? t('monitors.bad.channel') : undefined}
        value={conversationId}
        onValue={setConversationId}
      />
    </FormDialog>
  );
}
