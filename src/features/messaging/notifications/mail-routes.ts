import { create } from '@bufbuild/protobuf';
import { AdminService } from '../../../api/holdfast/v1/admin_pb.js';
import { MailLanguage, MailService } from '../../../api/holdfast/v1/mail_pb.js';
import { MailServerSchema, MailServerService } from '../../../api/holdfast/v1/mail_server_pb.js';
import { admin, provenAdmin, session } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import { decodeMailServer, encodeMailServer } from '../../../wire/mail-server.js';
import type { MailServerStore } from './email/mail-server-store.js';
import type { MailState, MailStore } from './email/mail-store.js';

export const mailRoutes: Routes<{ readonly mail: MailStore; readonly mailServers: MailServerStore }> = [
  unary(MailServerService.method.getMailServer, 'read', admin, async (call, _, actor) => {
    const { server, ...state } = await call.chat.mailServers.get(actor);
    return { ...state, ...(server && { server: encodeMailServer(server) }) };
  }),

  unary(MailServerService.method.setMailServer, 'change', provenAdmin, async (call, request, actor) => {
    const server = decodeMailServer(request.server ?? create(MailServerSchema));
    const { password, clientSecret, refreshToken } = request;
    await call.chat.mailServers.set(actor, server, password, { clientSecret, refreshToken });
    return { usesOauth2: server.tokenUrl !== undefined };
  }),

  unary(MailServerService.method.removeMailServer, 'change', provenAdmin, async (call, _, actor) => {
    await call.chat.mailServers.remove(actor);
    return {};
  }),

  unary(AdminService.method.sendTestMail, 'long', admin, async (call, { address }, actor) => {
    // Refuses everybody but administrators.
    await call.chat.settings.get(actor);
    return call.chat.mail.test(address);
  }),

  unary(MailService.method.getMail, 'read', { ...session, breakGlass: true }, async (call, _, caller) => {
    return { mail: encodeMail(await call.chat.mail.state(caller)) };
  }),

  unary(
    MailService.method.setMail,
    'long',
    session,
    async (call, { address, withText, language }, caller) => {
      const wish = {
        address,
        withText,
        language: language === MailLanguage.GERMAN ? ('de' as const) : ('en' as const),
      };
      return { mail: encodeMail(await call.chat.mail.set(caller, wish)) };
    },
  ),

  unary(MailService.method.confirmMail, 'change', session, async (call, { code, requireProof }, caller) => {
    return { mail: encodeMail(await call.chat.mail.confirm(caller, code, { requireProof })) };
  }),

  unary(MailService.method.removeMail, 'change', session, async (call, _, caller) => {
    await call.chat.mail.remove(caller);
    return {};
  }),
];

function encodeMail({ available, address, withText, unconfirmed, refused }: MailState) {
  return { available, address, withText, unconfirmedAddress: unconfirmed, refused };
}
