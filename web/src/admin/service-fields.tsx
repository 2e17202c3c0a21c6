import type { ServiceInfo } from '../../../src/client/types.js';
import { t } from '../i18n/translate.js';
import { RadioGroup } from '../ui/controls/radio-group.js';
import { TextField } from '../ui/controls/text-field.js';

type ServiceFieldsProps = { readonly value: ServiceInfo; readonly onValue: (value: ServiceInfo) => void };

const layouts = ['team', 'bubbles'] as const;

/** The fields for the service's name and default layout. */
export function ServiceFields({ value, onValue }: ServiceFieldsProps) {
  return (
    <>
      <TextField
        label={t('admin.setup.name')}
        hint={t('admin.setup.nameHint')}
        autoComplete="organization"
        value={value.name ?? ''}
        onValue={(name) => onValue({ ...value, name })}
      />
      <RadioGroup
        label={t('admin.setup.layout')}
        hint={t('admin.setup.layoutHint')}
        value={value.defaultLayout}
        options={layouts.map((one) => [one, t(`admin.setup.layouts.${one}`)])}
        onValue={(defaultLayout) => onValue({ ...value, defaultLayout })}
      />
    </>
  );
}
