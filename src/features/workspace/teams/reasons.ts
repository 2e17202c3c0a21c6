import { defineReasons } from '../../../chat/errors/chat-error.js';

export const teamReasons = defineReasons({
  TEAM_FULL: ['FAILED_PRECONDITION', 'A team can have up to 500 members. Remove some first.'],
  TEAMS_TOO_MANY: ['FAILED_PRECONDITION', 'A workspace can have up to 200 teams. Delete one first.'],
  TEAM_IS_SCHEDULE: [
    'FAILED_PRECONDITION',
    'This name belongs to an on-call schedule, not a team. Change the schedule instead.',
  ],
  TEAM_CHANGE_MISSING: [
    'INVALID_ARGUMENT',
    "Specify whether to add members, remove members, or replace the team's member list.",
  ],
});
