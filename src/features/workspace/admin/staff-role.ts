import type { ServiceRole } from '../../../api/holdfast/v1/admin_pb.js';
import { isStaff } from '../../../chat/service/staff.js';
import { serviceRoles } from '../../../wire/service-names.js';

/** Whether the role runs the workspace. Giving it to somebody needs a proven admin. */
export function isStaffRole(role: ServiceRole): boolean {
  return isStaff(serviceRoles.nameOf(role));
}
