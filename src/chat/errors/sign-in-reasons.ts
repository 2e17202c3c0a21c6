/** Reasons for refusals that concern sign-ins through providers. See `reasons` in chat-error.ts. */
export const signInReasons = {
  SIGN_IN_ADDRESS_UNKNOWN: [
    'FAILED_PRECONDITION',
    "This address is not among the service's own: open the page at its usual address.",
  ],
  LAST_WAY_IN: [
    'FAILED_PRECONDITION',
    'You could not sign in any more without this: add a password or another way first.',
  ],
  BREAK_GLASS_RESTRICTED: [
    'PERMISSION_DENIED',
    'Emergency access does not permit this: wait until the usual sign-in works again.',
  ],
  PASSWORDS_OFF: ['PERMISSION_DENIED', 'Passwords are switched off here: sign in through your organisation.'],
} as const;
