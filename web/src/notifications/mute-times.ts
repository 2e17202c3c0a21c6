import { hour } from '../../../src/platform/time/durations.js';
import { t } from '../i18n/translate.js';

export type MuteTime = {
  readonly label: string;
  /** Milliseconds. Undefined: without an end. */
  readonly length: number | undefined;
};

/** Durations for muting a conversation. */
export function muteTimes(): readonly MuteTime[] {
  return [
    { label: t('muting.hour'), length: hour },
    { label: t('muting.hours'), length: 8 * hour },
    { label: t('muting.day'), length: 24 * hour },
    { label: t('muting.week'), length: 168 * hour },
    { label: t('muting.always'), length: undefined },
  ];
}
