/** Reasons for refusals that concern mail. See `reasons` in chat-error.ts. */
export const mailReasons = {
  MAIL_CODES_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    'Too many codes were sent: use the last one, or try again tomorrow.',
  ],
} as const;
