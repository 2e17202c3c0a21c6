import { ContactService } from '../../../api/holdfast/v1/contact_pb.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { admin, session } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import { contactKindNames, encodePagingStatus } from '../../../wire/contact-methods.js';
import type { ContactMethods } from './contact-methods.js';
import type { PagingAdmin } from './paging-admin.js';
import { contactReasons } from './reasons.js';

type Services = { readonly contactMethods: ContactMethods; readonly pagingAdmin: PagingAdmin };

const { method } = ContactService;

export const contactRoutes: Routes<Services> = [
  unary(method.getContacts, 'read', session, async (call, _, caller) => {
    return { contacts: await call.chat.contactMethods.get(caller) };
  }),

  unary(method.addContactMethod, 'long', session, async (call, request, caller) => {
    const { secondFactors, contactMethods } = call.chat;
    const kind = contactKindNames.nameOf(request.kind);
    if (!kind) throw new ChatError(contactReasons.CONTACT_KIND_OFF);
    // A method keeps getting and acknowledging pages after the session that added it has ended.
    await secondFactors.requireProof(caller);
    const id = await contactMethods.add(caller, { ...request, kind });
    return { id, contacts: await contactMethods.get(caller) };
  }),

  unary(method.sendContactCode, 'long', session, async (call, { id }, caller) => {
    await call.chat.contactMethods.sendCode(caller, id);
    return {};
  }),

  unary(method.verifyContactMethod, 'change', session, async (call, { id, code }, caller) => {
    await call.chat.contactMethods.verify(caller, id, code);
    return { contacts: await call.chat.contactMethods.get(caller) };
  }),

  unary(method.updateContacts, 'change', session, async (call, request, caller) => {
    await call.chat.contactMethods.update(caller, request);
    return { contacts: await call.chat.contactMethods.get(caller) };
  }),

  unary(method.testContactMethod, 'long', session, async (call, { id }, caller) => {
    await call.chat.contactMethods.test(caller, id);
    return { contacts: await call.chat.contactMethods.get(caller) };
  }),

  unary(method.removeContactMethod, 'change', session, async (call, { id }, caller) => {
    await call.chat.contactMethods.remove(caller, id);
    return {};
  }),

  unary(method.getPaging, 'read', admin, async (call, _, actor) => {
    return encodePagingStatus(await call.chat.pagingAdmin.get(actor));
  }),

  unary(method.updatePaging, 'change', admin, async (call, { settings }, actor) => {
    await call.chat.pagingAdmin.update(actor, settings ?? {});
    return {};
  }),
];
