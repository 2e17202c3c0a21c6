import type { Chat } from '../../../src/features/create-chat.js';
import type { Email, MailOutcome } from '../../../src/features/messaging/notifications/email/mail-service.js';
import { operator } from './admin.js';

/** A mail server in memory. `options` are for `startChat`. */
export function fakeMail() {
  const mail = {
    emails: [] as Email[],
    respond: async (): Promise<MailOutcome> => Promise.resolve({ result: 'accepted', answer: '250 OK' }),
    /** The links of all invitations to an address, the oldest first. */
    linksTo: (address: string) =>
      mail.emails.flatMap(({ to, text }) =>
        to === address ? (/http\S+\/#\/invitation\/\S+/.exec(text)?.[0] ?? []) : [],
      ),
    linkTo: (address: string) => mail.linksTo(address).at(-1) ?? '',
  };
  const send = async (email: Email) => {
    mail.emails.push(email);
    return mail.respond();
  };
  const service = { send, close: () => undefined };
  return { mail, options: { service, pages: () => ['https://chat.example'], patience: Infinity } };
}

/** Imports people, given as usernames with their addresses. Returns the ids of their accounts. */
export async function importPeople(
  chat: Chat,
  addresses: Readonly<Record<string, string>>,
): Promise<string[]> {
  const people = Object.entries(addresses).map(([username, email]) => ({
    key: username,
    username,
    email,
    displayName: '',
    guest: false,
    inactive: false,
    mark: '',
    sameAs: '',
  }));
  const { outcomes } = await chat.imports
    .as(operator)
    .people({ source: 'slack', people, validateOnly: false });
  return outcomes.map(({ accountId }) => accountId);
}

export function person(address: string, username = '') {
  return { address, username, name: '' };
}
