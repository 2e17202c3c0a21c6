import { PasswordLogins, SignInService } from '../../../api/holdfast/v1/sign_in_pb.js';
import { unary } from '../../rpc/route.js';

const logins = { everybody: PasswordLogins.EVERYBODY, owners: PasswordLogins.OWNERS } as const;

// oxlint-disable-next-line typescript/require-await -- every route is asynchronous
export const listSignInWays = unary(SignInService.method.listSignInWays, 'read', async ({ chat }) => {
  const { providers, passwords } = chat.signIns.ways();
  return {
    providers: providers.map((provider) => ({ ...provider })),
    passwords: logins[passwords],
    breakGlass: chat.outageMonitor.hasOutage,
  };
});
