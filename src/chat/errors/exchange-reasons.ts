/** Reasons for refusals that concern StreamService.Exchange. See `reasons` in chat-error.ts. */
export const exchangeReasons = {
  REQUEST_TIMED_OUT: [
    'DEADLINE_EXCEEDED',
    'The request took too long: a change may have been made all the same.',
  ],
  REQUEST_ID_IN_USE: ['INVALID_ARGUMENT', 'Another request in flight has this id: give each its own.'],
  FIRST_FRAME_TOO_LARGE: [
    'RESOURCE_EXHAUSTED',
    'The first frame is larger than 16 KiB: send only the token in it.',
  ],
  FIRST_FRAME_LATE: ['UNAVAILABLE', 'The token did not arrive within 10 seconds: connect again.'],
  EXCHANGES_TOO_MANY: ['RESOURCE_EXHAUSTED', 'This session has too many open connections: close one first.'],
} as const;
