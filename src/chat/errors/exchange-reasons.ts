/** Reasons for refusals that concern StreamService.Exchange. See `reasons` in chat-error.ts. */
export const exchangeReasons = {
  REQUEST_TIMED_OUT: [
    'DEADLINE_EXCEEDED',
    'The request timed out, but it may still have succeeded. Check before you try again.',
  ],
  REQUEST_ID_IN_USE: [
    'INVALID_ARGUMENT',
    'Another pending request has this ID. Use a unique ID for each request.',
  ],
  FIRST_FRAME_TOO_LARGE: [
    'RESOURCE_EXHAUSTED',
    'The first frame is larger than 16 KiB. Send only the token in it.',
  ],
  FIRST_FRAME_LATE: ['UNAVAILABLE', "The server didn't receive the token within 10 seconds. Reconnect."],
  EXCHANGES_TOO_MANY: ['RESOURCE_EXHAUSTED', 'This session has too many open connections. Close one first.'],
  REQUEST_CANCELLED: [
    'CANCELLED',
    'The request was canceled, but it may still have succeeded. Check before you try again.',
  ],
} as const;
