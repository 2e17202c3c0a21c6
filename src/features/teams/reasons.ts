import { defineReasons } from '../../chat/errors/chat-error.js';

export const teamReasons = defineReasons({
  TEAM_FULL: ['FAILED_PRECONDITION', 'A team can have at most 500 members: remove some of them first.'],
  TEAMS_TOO_MANY: ['FAILED_PRECONDITION', 'There can be at most 200 teams: delete one first.'],
  TEAM_CHANGE_MISSING: ['INVALID_ARGUMENT', 'Say whether to add, remove or set the members.'],
});
