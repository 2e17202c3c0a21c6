import { AccountService } from '../../../api/holdfast/v1/account_pb.js';
import { SignInService } from '../../../api/holdfast/v1/sign_in_pb.js';
import { requireMember } from '../../../chat/people/restrictions.js';
import { anybody, session } from '../../../rpc/auth/policies.js';
import { encodeAccount } from '../../../rpc/codec/encode.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { Accounts } from './accounts.js';

export const accountRoutes: Routes<{ readonly accounts: Accounts }> = [
  unary(AccountService.method.createAccount, 'long', anybody, async (call, request) => {
    call.limits.creation(call.address);
    const { username, password, invitation } = request;
    const caller = { address: call.address, isLocal: call.isLocal() };
    const account = await call.chat.accounts.create({ username, password, invitation, ...caller });
    return { account: encodeAccount(account) };
  }),

  unary(
    AccountService.method.getAccount,
    'read',
    { ...session, bots: 'read', breakGlass: true, onCallTokens: true },
    async (call, request, caller) => {
      const account = await call.chat.accounts.get(request.username, caller);
      return { account: encodeAccount(account) };
    },
  ),

  unary(
    AccountService.method.listAccounts,
    'long',
    { ...session, breakGlass: true },
    async (call, request, caller) => {
      requireMember(caller);
      const list = async () => call.chat.accounts.list(request);
      const { items, nextPageToken } = await call.limits.list(caller.accountId, list);
      return { accounts: items.map(encodeAccount), nextPageToken };
    },
  ),

  unary(AccountService.method.changePassword, 'long', session, async (call, request, caller) => {
    await call.chat.accounts.changePassword(caller, request);
    return {};
  }),

  unary(AccountService.method.deleteAccount, 'long', session, async (call, request, caller) => {
    await call.chat.accounts.delete(caller, request);
    return {};
  }),

  unary(
    SignInService.method.setFirstPassword,
    'long',
    { ...session, priority: 'exempt' },
    async (call, { password }, caller) => {
      await call.chat.accounts.setFirstPassword(caller, password);
      return {};
    },
  ),

  unary(
    SignInService.method.removePassword,
    'long',
    { ...session, priority: 'exempt' },
    async (call, { passkey }, caller) => {
      await call.chat.accounts.removePassword(caller, passkey);
      return {};
    },
  ),
];
