import { useState } from 'react';
import { typedList } from '../../../../../src/client/input/typed-list.js';
import type { AlertLabel, Integration } from '../../../../../src/client/integrations/integration-client.js';
import { t } from '../../../i18n/translate.js';
import { SelectField } from '../../../ui/controls/select-field.js';
import { TextField } from '../../../ui/controls/text-field.js';
import { useAction } from '../../../ui/feedback/use-action.js';
import { forNames } from '../../../ui/input/typing.js';
import { FormDialog } from '../../../ui/layout/form-dialog.js';
import { withoutOverrides } from '../../../ui/text/bidi-isolate.js';
import { useIntegrationClient } from '../shared/use-integration-client.js';

type JsonFieldsDialogProps = {
  readonly integration: Integration;
  /** The paths of the latest request, with their values. */
  readonly example: readonly AlertLabel[];
  readonly onSaved: () => Promise<void>;
  readonly onClose: () => void;
};

export const fieldNames = ['title', 'key', 'state', 'severity'] as const;
type FieldName = (typeof fieldNames)[number];

/** Characters of a value beside its path. */
const shownLength = 60;

export function fieldLabel(name: FieldName): string {
  return name === 'severity' ? t('integrations.severity') : t(`integrations.fields.names.${name}`);
}

export function JsonFieldsDialog({ integration, example, onSaved, onClose }: JsonFieldsDialogProps) {
  const client = useIntegrationClient();
  const [fields, setFields] = useState(integration.jsonFields);
  const [resolved, setResolved] = useState(fields.resolvedValues.join(', ') || 'resolved, ok');
  const { busy, problem, run } = useAction();
  const save = () => {
    const jsonFields = { ...fields, resolvedValues: fields.state === '' ? [] : typedList(resolved) };
    void run(async () => client.update(integration, { jsonFields }).then(onSaved).then(onClose));
  };
  const select = (name: FieldName, hint?: string) => (
    <SelectField
      label={fieldLabel(name)}
      hint={hint}
      value={fields[name]}
      options={optionsOf(example, fields[name])}
      onValue={(path) => setFields({ ...fields, [name]: path })}
    />
  );
  return (
    <FormDialog
      title={t('integrations.fields.title')}
      description={t('integrations.fields.lead')}
      confirm={t('common.save')}
      busy={busy}
      problem={problem}
      onSubmit={save}
      onClose={onClose}
    >
      {select('title')}
      {select('key', t('integrations.fields.keyHint'))}
      {select('state', t('integrations.fields.stateHint'))}
      {fields.state !== '' && (
        <TextField
          {...forNames}
          required
          label={t('integrations.fields.resolved')}
          hint={t('integrations.fields.resolvedHint')}
          value={resolved}
          onValue={setResolved}
        />
      )}
      {select('severity')}
    </FormDialog>
  );
}

/** The chosen path stays an option if the latest request doesn't have it. */
function optionsOf(example: readonly AlertLabel[], chosen: string): readonly (readonly [string, string])[] {
  const options = new Map([['', t('integrations.fields.none')]]);
  for (const { name, value } of example)
    if (name !== '') options.set(name, withoutOverrides(`${name}: ${value.slice(0, shownLength)}`));
  if (!options.has(chosen)) options.set(chosen, chosen);
  return [...options];
}
