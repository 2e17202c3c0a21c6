import { useMemo } from 'react';
import { t } from '../i18n/translate.js';
import { ownZone } from '../notifications/quiet-hours/use-quiet.js';
import { SelectField } from '../ui/controls/select-field.js';
import { zoneOptions, zoneWarning } from '../ui/controls/zone-field.js';

type TimeZoneChoiceProps = {
  /** An IANA name. Empty: hidden. */
  readonly value: string;
  readonly onValue: (value: string) => void;
};

/** The time zone from which other people see the user's local time. */
export function TimeZoneChoice({ value, onValue }: TimeZoneChoiceProps) {
  const options = useMemo(() => {
    const own = ownZone();
    return [
      ['', t('profile.hideZone')],
      [own, t('profile.deviceZone', { name: own.replaceAll('_', ' ') })],
      ...zoneOptions([value]).filter(([zone]) => zone !== '' && zone !== own),
    ] as const;
  }, [value]);
  const hint = zoneWarning(value) ?? t('profile.timeZoneHint');
  return (
    <SelectField
      label={t('profile.timeZone')}
      value={value}
      options={options}
      onValue={onValue}
      hint={hint}
    />
  );
}
