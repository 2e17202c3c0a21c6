/** Reasons for refusals that concern teams. See `reasons` in chat-error.ts. */
export const teamReasons = {
  TEAM_NOT_FOUND: ['NOT_FOUND', 'There is no such team: check the name.'],
  TEAM_NAME_INVALID: [
    'INVALID_ARGUMENT',
    'Give the team a name like a username that does not end in a dot or hyphen and is not all, here, channel or everyone.',
  ],
  TEAM_NAME_TAKEN: ['ALREADY_EXISTS', 'A team or an account has this name: choose another one.'],
} as const;
