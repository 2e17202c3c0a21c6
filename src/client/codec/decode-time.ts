import { timestampMs, type Timestamp } from '@bufbuild/protobuf/wkt';
import type { Time } from '../types.js';

/** 0: unknown. */
export function decodeTime(timestamp: Timestamp | undefined): Time {
  return timestamp ? timestampMs(timestamp) : 0;
}
