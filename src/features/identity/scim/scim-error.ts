import { maxTeamMembers } from '../../../model/teams.js';

/** The keywords of RFC 7644, section 3.12. */
type ScimType =
  | 'invalidFilter'
  | 'invalidPath'
  | 'invalidSyntax'
  | 'invalidValue'
  | 'mutability'
  | 'noTarget'
  | 'tooMany'
  | 'uniqueness';

/** A refusal in SCIM's terms. Providers show the message to their admins, so it says what to do. */
export class ScimError extends Error {
  override readonly name = 'ScimError';
  readonly status: number;
  readonly scimType: ScimType | undefined;

  constructor(kind: ScimType | number, message: string) {
    super(message);
    this.scimType = typeof kind === 'string' ? kind : undefined;
    this.status = typeof kind === 'number' ? kind : kind === 'uniqueness' ? 409 : 400;
  }
}

export function groupTooLarge(): ScimError {
  const message = `A group becomes a team, which can have up to ${maxTeamMembers} members. Stop provisioning this group.`;
  return new ScimError('invalidValue', message);
}
