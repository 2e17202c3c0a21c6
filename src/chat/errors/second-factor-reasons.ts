/** Reasons for refusals that concern the second factor. See `reasons` in chat-error.ts. */
export const secondFactorReasons = {
  SECOND_FACTOR_NEEDED: [
    'FAILED_PRECONDITION',
    'Your password is correct, but this account also needs a code or passkey. Sign in with a newer version of this app, or use the web app.',
  ],
  SECOND_FACTOR_SETUP_NEEDED: [
    'FAILED_PRECONDITION',
    "This workspace requires two-factor authentication. To set it up, sign in to the web app. If you're already signed in there, set it up in Settings.",
  ],
  SECOND_FACTOR_REQUIRED: [
    'FAILED_PRECONDITION',
    'This workspace requires two-factor authentication. Add another method before you remove this one.',
  ],
  LOGIN_TOO_OLD: [
    'FAILED_PRECONDITION',
    'Your sign-in timed out after 10 minutes. Enter your password again.',
  ],
  CODE_WRONG: [
    'PERMISSION_DENIED',
    'Incorrect code. Enter the current code from your authenticator app, or a recovery code.',
  ],
  CODE_USED: [
    'PERMISSION_DENIED',
    'This code has already been used. Wait for the next code in your authenticator app.',
  ],
  CODE_OF_OTHER_TIME: [
    'PERMISSION_DENIED',
    "Your phone's clock doesn't match the server's. Set your phone's time to automatic and try the next code. If your phone's time is already correct, ask the server operator to fix the server's clock.",
  ],
  CODES_PAUSED: [
    'RESOURCE_EXHAUSTED',
    'Too many incorrect codes. Wait before trying another. You can still use a passkey or a recovery code.',
  ],
  PASSKEY_REFUSED: [
    'PERMISSION_DENIED',
    "This passkey wasn't accepted. Try again, use another passkey, or enter a code.",
  ],
  PASSKEY_NAME_INVALID: [
    'INVALID_ARGUMENT',
    'Enter a name for the passkey. Use up to 64 characters, without line breaks.',
  ],
  PASSKEYS_TOO_MANY: ['FAILED_PRECONDITION', 'You can have up to 20 passkeys. Remove one first.'],
  PASSKEYS_NEED_DOMAIN: [
    'FAILED_PRECONDITION',
    "Passkeys don't work when you open the web app by its IP address. Open it by its domain name, or use a code instead.",
  ],
  SETUP_TOO_OLD: ['FAILED_PRECONDITION', 'Setup timed out after 10 minutes. Start again.'],
  PROOF_NEEDED: [
    'FAILED_PRECONDITION',
    'You need to confirm your identity first. Sign in again, or use a newer version of this app.',
  ],
} as const;
