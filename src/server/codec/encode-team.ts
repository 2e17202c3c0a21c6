import type { MessageInitShape } from '@bufbuild/protobuf';
import type { TeamSchema } from '../../api/holdfast/v1/team_pb.js';
import type { Team } from '../../model/teams.js';

export function encodeTeam({ name, members }: Team): MessageInitShape<typeof TeamSchema> {
  return { name, members: members.map((member) => ({ ...member })) };
}
