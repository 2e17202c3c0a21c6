/** Reasons for refusals in encrypted conversations. See `reasons` in chat-error.ts. */
export const encryptionReasons = {
  ENCRYPTION_REQUIRED: [
    'FAILED_PRECONDITION',
    'This conversation is end-to-end encrypted, so your unencrypted message was not stored. Use an up-to-date Holdfast app, and set up encryption.',
  ],
  ENCRYPTION_EXCLUDES: ['FAILED_PRECONDITION', "This isn't available in end-to-end encrypted conversations."],
  ENCRYPTION_INVALID: [
    'INVALID_ARGUMENT',
    "The encrypted data is missing, malformed or too large, or the conversation isn't encrypted.",
  ],
  ENCRYPTION_OUTDATED: [
    'FAILED_PRECONDITION',
    'The members or their keys changed in the meantime, so nothing was saved. Try again.',
  ],
} as const;
