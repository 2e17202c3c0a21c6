import { useMemo } from 'react';
import { doubtfulZone } from '../../../../src/client/input/typed-zone.js';
import { t } from '../../i18n/translate.js';
import { SelectField } from './select-field.js';

type ZoneFieldProps = {
  readonly value: string;
  readonly onValue: (zone: string) => void;
  readonly hint?: string;
};

export function ZoneField({ value, onValue, hint }: ZoneFieldProps) {
  const options = useMemo(() => zoneOptions([value]), [value]);
  return (
    <SelectField
      label={t('profile.timeZone')}
      value={value}
      options={options}
      onValue={onValue}
      hint={zoneWarning(value) ?? hint}
    />
  );
}

/** Names and their labels. Browsers list only one of a zone's names, so `more` has those that may be another. */
export function zoneOptions(more: readonly string[]): readonly (readonly [string, string])[] {
  return [...new Set([...Intl.supportedValuesOf('timeZone'), 'UTC', ...more])]
    .sort()
    .map((zone) => [zone, zone.replaceAll('_', ' ')]);
}

/** For a name such as EST, which has no daylight saving time. */
export function zoneWarning(zone: string): string | undefined {
  const doubt = doubtfulZone(zone);
  return doubt?.offsets.length === 1
    ? t('profile.zoneFixed', { zone, place: doubt.place.replaceAll('_', ' ') })
    : undefined;
}
