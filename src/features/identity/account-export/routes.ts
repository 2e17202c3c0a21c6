import { AccountService } from '../../../api/holdfast/v1/account_pb.js';
import { AdminService } from '../../../api/holdfast/v1/admin_pb.js';
import { admin, session } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { AccountFiles } from './account-file.js';

export const accountExportRoutes: Routes<{ readonly accountFiles: AccountFiles }> = [
  unary(AccountService.method.exportAccount, 'long', session, async (call, request, caller) =>
    call.chat.accountFiles.own(caller, request.pageToken),
  ),

  unary(AdminService.method.exportManagedAccount, 'long', admin, async (call, request, actor) =>
    call.chat.accountFiles.ofOther(actor, request),
  ),
];
