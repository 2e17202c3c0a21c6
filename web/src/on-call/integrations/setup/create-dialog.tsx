import { useState } from 'react';
import type { SubmitEvent } from 'react';
import { maxBotName, unmarked } from '../../../../../src/client/rpc/bot-client.js';
import type { CreatedIntegration } from '../../../../../src/client/integrations/integration-client.js';
import type { Conversation } from '../../../../../src/client/types.js';
import { t } from '../../../i18n/translate.js';
import { ChannelField } from '../../../maintenance/channel-field.js';
import { Button } from '../../../ui/controls/button.js';
import { TextField } from '../../../ui/controls/text-field.js';
import { Notice } from '../../../ui/feedback/notice.js';
import { useAction } from '../../../ui/feedback/use-action.js';
import { forNames } from '../../../ui/input/typing.js';
import { Dialog } from '../../../ui/layout/dialog.js';
import form from '../../../ui/styles/form.module.css';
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
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    setChecked(true);
    if (conversationId === '') return;
    void run(async () => {
      onCreated(await client.create(conversationId, name));
      onClose();
    });
  };
  return (
    <Dialog title={t('integrations.new')} description={t('integrations.newText')} onClose={onClose}>
      <form className={form.form} onSubmit={submit}>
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
        {problem !== '' && <Notice look="bad">{problem}</Notice>}
        <div className={form.actions}>
          <Button onClick={onClose}>{t('common.cancel')}</Button>
          <Button type="submit" look="main" busy={busy}>
            {t('common.create')}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
