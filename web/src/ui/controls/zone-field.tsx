import { useMemo } from 'react';
import { t } from '../../i18n/translate.js';
import { SelectField } from './select-field.js';

type ZoneFieldProps = {
  readonly value: string;
  readonly onValue: (zone: string) => void;
  readonly hint?: string;
};

export function ZoneField({ value, onValue, hint }: ZoneFieldProps) {
  // Browsers list only one of a zone's names, and the stored one may be another.
  const options = useMemo(
    () =>
      [...new Set([...Intl.supportedValuesOf('timeZone'), 'UTC', value])]
        .sort()
        .map((zone) => [zone, zone.replaceAll('_', ' ')] as const),
    [value],
  );
  return <SelectField label={t('profile.timeZone')} {...{ value, options, onValue, hint }} />;
}
