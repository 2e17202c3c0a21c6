import { useCallback, useState } from 'react';
import type { ChatClient } from '../../../../../src/client/chat-client.js';
import {
  IntegrationClient,
  type Integration,
} from '../../../../../src/client/integrations/integration-client.js';
import { t } from '../../../i18n/translate.js';
import { usePolledData } from '../../../session/use-polled-data.js';
import { Button } from '../../../ui/controls/button.js';
import parts from '../../schedules/shifts/parts.module.css';
import styles from '../shared/integrations.module.css';
import { JsonFieldsDialog, fieldLabel, fieldNames } from './json-fields-dialog.js';

type JsonFieldsRowProps = { readonly integration: Integration; readonly onSaved: () => Promise<void> };

/** Appears once a tool has sent JSON in a format of its own. */
export function JsonFieldsRow({ integration, onSaved }: JsonFieldsRowProps) {
  const { conversationId, id, jsonFields } = integration;
  const read = useCallback(
    async (client: ChatClient) => IntegrationClient.of(client).getJsonExample({ conversationId, id }),
    [conversationId, id],
  );
  const { fields = [] } = usePolledData(read).value ?? {};
  const [isOpen, setOpen] = useState(false);
  const chosen = fieldNames.filter((name) => jsonFields[name] !== '');
  if (fields.length === 0 && chosen.length === 0) return null;
  return (
    <div className={styles.fieldsRow}>
      <div>
        <h3 className={parts.name}>{t('integrations.fields.title')}</h3>
        <p className={parts.note}>
          {chosen.length === 0 && t('integrations.fields.text')}
          {chosen.map((name, at) => (
            <span key={name}>
              {at > 0 && ' · '}
              {fieldLabel(name)}: <bdi>{jsonFields[name]}</bdi>
            </span>
          ))}
        </p>
      </div>
      <Button look={chosen.length === 0 ? 'main' : 'quiet'} onClick={() => setOpen(true)}>
        {t('integrations.fields.choose')}
      </Button>
      {isOpen && (
        <JsonFieldsDialog
          integration={integration}
          onSaved={onSaved}
          example={fields}
          onClose={() => setOpen(false)}
        />
      )}
    </div>
  );
}
