import { AccountService } from '../../../api/holdfast/v1/account_pb.js';
import type { LoginRequest } from '../../../api/holdfast/v1/session_pb.js';
import {
  FinishSignInResponse_State as State,
  PasswordLogins,
  SignInService,
} from '../../../api/holdfast/v1/sign_in_pb.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { deviceOf } from '../../../rpc/auth/login-device.js';
import { loginResponse, secondFactorOf } from '../../../rpc/auth/login-steps.js';
import { anybody, session } from '../../../rpc/auth/policies.js';
import { requireOwnOrigin } from '../../../rpc/auth/service-origin.js';
import { signInPath } from './http/sign-in-requests.js';
import { networkOf } from '../../../rpc/limits/client-address.js';
import type { RequestContext } from '../../../rpc/request-context.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { OutageMonitor } from './break-glass/outage-monitor.js';
import type { DirectoryLinking } from './ldap/directory-linking.js';
import type { SignIns } from './oidc/sign-ins.js';

type Services = {
  readonly directory: DirectoryLinking;
  readonly outageMonitor: OutageMonitor;
  readonly signIns: SignIns;
};

const logins = { everybody: PasswordLogins.EVERYBODY, owners: PasswordLogins.OWNERS } as const;

export const signInRoutes: Routes<Services> = [
  unary(
    AccountService.method.connectDirectory,
    'long',
    session,
    async (call, { username, password }, caller) => {
      await call.chat.directory.connect(caller, { username, password });
      return {};
    },
  ),

  unary(SignInService.method.listSignInWays, 'read', { ...anybody, priority: 'exempt' }, ({ chat }) => {
    const { providers, passwords } = chat.signIns.ways();
    return {
      providers: providers.map((provider) => ({ ...provider })),
      passwords: logins[passwords],
      breakGlass: chat.outageMonitor.hasOutage,
    };
  }),

  unary(
    SignInService.method.beginSignIn,
    'long',
    { ...anybody, priority: 'exempt' },
    async ({ chat, addresses, address, limits }, { provider, deviceName, pageOrigin }) => {
      if (Array.from(deviceName).length > 64) throw new ChatError('DEVICE_NAME_TOO_LONG');
      limits.signIn(address);
      const request = { provider, deviceName, address };
      if (pageOrigin !== '') {
        const origin = requireOwnOrigin(addresses, pageOrigin);
        const { ticket, url, expireTime } = await chat.signIns.begin({ ...request, origin });
        return { ticket, url, expireTime };
      }
      const [page] = addresses.webServers;
      if (page === undefined) throw new ChatError('SIGN_IN_ADDRESS_UNKNOWN');
      const { origin } = new URL(page);
      const { ticket, typed, expireTime } = await chat.signIns.beginElsewhere({ ...request, origin });
      const typedCode = `${typed.slice(0, 4)}-${typed.slice(4)}`;
      const url = `${origin}${signInPath}`;
      const code = { url, typedCode, urlWithCode: `${url}?code=${typedCode}` };
      return { ticket, ...code, expireTime };
    },
  ),

  unary(
    SignInService.method.finishSignIn,
    'long',
    { ...anybody, priority: 'exempt' },
    async (call, request) => {
      const { ticket, code, username, invitation } = request;
      const existing = request.existing && loginOf(call, request.existing);
      const device = deviceOf(call, request);
      const result = await call.limits.login(call.address, async () =>
        call.chat.signIns.finish({ ticket, code, username, invitation, existing, device }),
      );
      if (result.state === 'waiting') return { state: State.WAITING };
      if (result.state === 'choice') return { state: State.USERNAME_TAKEN, username: result.username };
      const login = await loginResponse(call, { knowsSteps: false }, async () => Promise.resolve(result));
      return { state: State.DONE, login };
    },
  ),

  unary(
    SignInService.method.beginLink,
    'long',
    { ...session, priority: 'exempt' },
    async (call, { provider, pageOrigin }, caller) => {
      const { chat, addresses, address } = call;
      const origin = requireOwnOrigin(addresses, pageOrigin);
      const request = { provider, deviceName: '', address, origin };
      const { ticket, url, expireTime } = await chat.signIns.begin(request, caller);
      return { ticket, url, expireTime };
    },
  ),

  unary(
    SignInService.method.finishLink,
    'change',
    { ...session, priority: 'exempt' },
    async (call, { ticket, code }, caller) => {
      await call.chat.signIns.link(caller, { ticket, code });
      return {};
    },
  ),

  unary(
    SignInService.method.listLinks,
    'read',
    { ...session, breakGlass: true, priority: 'exempt' },
    async (call, _, caller) => {
      const { links, hasPassword, mayHavePassword } = await call.chat.signIns.links(caller);
      return {
        links: links.map(({ id, provider, label, createTime }) => ({
          id,
          providerName: provider,
          label,
          createTime,
        })),
        hasPassword,
        mayUsePassword: mayHavePassword,
      };
    },
  ),

  unary(
    SignInService.method.removeLink,
    'change',
    { ...session, priority: 'exempt' },
    async (call, { id }, caller) => {
      await call.chat.signIns.unlink(caller, id);
      return {};
    },
  ),
];

/** A login to the account that a person has, with its second factor if it needs one. */
function loginOf(call: RequestContext<Services>, request: LoginRequest) {
  const { username, password, deviceName, ticket } = request;
  const from = { origin: networkOf(call.address), address: call.address, device: deviceOf(call, request) };
  return { username, password, deviceName, ticket, second: secondFactorOf(call, request), ...from };
}
