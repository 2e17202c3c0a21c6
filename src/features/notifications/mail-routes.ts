import { AdminService } from '../../api/holdfast/v1/admin_pb.js';
import { MailLanguage, MailService } from '../../api/holdfast/v1/mail_pb.js';
import { admin, session } from '../../server/auth/policies.js';
import { unary } from '../../server/rpc/route.js';
import type { Routes } from '../../server/rpc/route.js';
import type { MailState, MailStore } from './email/mail-store.js';

export const mailRoutes: Routes<{ readonly mail: MailStore }> = [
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

  unary(MailService.method.confirmMail, 'change', session, async (call, { code }, caller) => {
    return { mail: encodeMail(await call.chat.mail.confirm(caller, code)) };
  }),

  unary(MailService.method.removeMail, 'change', session, async (call, _, caller) => {
    await call.chat.mail.remove(caller);
    return {};
  }),
];

function encodeMail({ available, address, withText, unconfirmed, refused }: MailState) {
  return { available, address, withText, unconfirmedAddress: unconfirmed, refused };
}
