/** Reasons for refusals that concern sign-ins through providers. See `reasons` in chat-error.ts. */
export const signInReasons = {
  SIGN_IN_ADDRESS_UNKNOWN: [
    'FAILED_PRECONDITION',
    "Sign-in doesn't work at this URL. Open the web app at the workspace's usual URL.",
  ],
  LAST_WAY_IN: [
    'FAILED_PRECONDITION',
    'This is your only way to sign in. Add a password or another sign-in method first.',
  ],
  BREAK_GLASS_RESTRICTED: [
    'PERMISSION_DENIED',
    "You can't do this with emergency access. Wait until normal sign-in works again.",
  ],
  ON_CALL_TOKEN_PAUSED: [
    'PERMISSION_DENIED',
    "This on-call token is paused because its owner's single sign-on has expired. It works again when they sign in.",
  ],
  ON_CALL_TOKEN_RESTRICTED: [
    'PERMISSION_DENIED',
    "An on-call token can't do this. Sign in with your account instead.",
  ],
  PASSWORDS_OFF: [
    'PERMISSION_DENIED',
    'Password sign-in is turned off in this workspace. Sign in through your organization.',
  ],
} as const;
