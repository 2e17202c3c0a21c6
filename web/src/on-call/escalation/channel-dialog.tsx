import { useState } from 'react';
import type { Conversation } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { ChannelField } from '../../maintenance/channel-field.js';
import { Button } from '../../ui/controls/button.js';
import { Dialog } from '../../ui/layout/dialog.js';
import form from '../../ui/styles/form.module.css';

type ChannelDialogProps = {
  readonly channels: readonly Conversation[];
  readonly onChannel: (id: string) => void;
  readonly onClose: () => void;
};

/** Asks which channel's policy to edit. */
export function ChannelDialog({ channels, onChannel, onClose }: ChannelDialogProps) {
  const [id, setId] = useState('');
  return (
    <Dialog title={t('urgent.escalation')} description={t('paths.chooseChannel')} onClose={onClose}>
      <form
        className={form.form}
        onSubmit={(event) => {
          event.preventDefault();
          onChannel(id);
        }}
      >
        <ChannelField channels={channels} value={id} onValue={setId} />
        <div className={form.actions}>
          <Button onClick={onClose}>{t('common.cancel')}</Button>
          <Button type="submit" look="main" disabled={id === ''}>
            {t('paths.editPolicy')}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
