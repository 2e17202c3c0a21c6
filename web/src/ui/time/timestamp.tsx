import type { Time } from '../../../../src/client/types.js';
import { exactTime } from './times.js';

type TimestampProps = {
  readonly time: Time;
  /** A short form of the time. */
  readonly text: string;
  readonly className?: string | undefined;
};

/** A short time, with the exact one as its tooltip. */
export function Timestamp({ time, text, className }: TimestampProps) {
  return (
    <time className={className} dateTime={new Date(time).toISOString()} title={exactTime(time)}>
      {text}
    </time>
  );
}
