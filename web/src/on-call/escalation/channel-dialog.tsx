import { useState } from 'react';
import type { Conversation } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { ChannelField } from '../../maintenance/channel-field.js';
import { FormDialog } from '../../ui/layout/form-dialog.js';

type ChannelDialogProps = {
  readonly channels: readonly Conversation[];
  readonly onChannel: (id: string) => void;
  readonly onClose: () => void;
};

/** Asks which channel's policy to edit. */
export function ChannelDialog({ channels, onChannel, onClose }: ChannelDialogProps) {
  const [id, setId] = useState('');
  return (
    <FormDialog
      title={t('urgent.escalation')}
      description={t('paths.chooseChannel')}
      confirm={t('paths.editPolicy')}
      isReady={id !== ''}
      onSubmit={() => onChannel(id)}
      onClose={onClose}
    >
      <ChannelField channels={channels} value={id} onValue={setId} />
    </FormDialog>
  );
}
