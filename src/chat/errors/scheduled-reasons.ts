/** Reasons for refusals that concern scheduled messages. See `reasons` in chat-error.ts. */
export const scheduledReasons = {
  SCHEDULED_TIME_INVALID: ['INVALID_ARGUMENT', 'Choose a time in the future, up to a year from now.'],
} as const;
