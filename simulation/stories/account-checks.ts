import { AdminService, type ManagedAccount } from '../../src/api/holdfast/v1/admin_pb.js';
import { ConversationService } from '../../src/api/holdfast/v1/conversation_pb.js';
import { SessionService } from '../../src/api/holdfast/v1/session_pb.js';
import type { AuditAction } from '../../src/chat/service/audit-actions.js';
import type { Person } from '../stage/person.js';
import type { Stage } from '../stage/stage.js';

export async function isSignedIn(person: Person): Promise<boolean> {
  return (await person.attempt(SessionService.method.listSessions, {})).reason === '';
}

/** Returns a device without a session if the sign-in is refused. */
export async function trySignIn(stage: Stage, username: string, password: string): Promise<Person> {
  const { response } = await stage
    .device(username)
    .attempt(SessionService.method.login, { username, password });
  return stage.device(username, response?.token, response?.account?.id);
}

export async function managedAccount(stage: Stage, pattern: string): Promise<ManagedAccount | undefined> {
  return (await stage.operator.call(AdminService.method.listManagedAccounts, { pattern })).accounts[0];
}

/** Counts the audit log's entries. */
export async function logged(stage: Stage, action: AuditAction): Promise<number> {
  const { entries } = await stage.operator.call(AdminService.method.listAuditLog, {});
  return entries.filter((entry) => entry.action === action).length;
}

export async function memberNames(reader: Person, conversationId: string): Promise<string[]> {
  const { members } = await reader.call(ConversationService.method.listMembers, { conversationId });
  return members.map(({ username }) => username).sort();
}

/** The codes of the links in all emails. */
export function emailedCodes(stage: Stage): string[] {
  return stage.providers.emails.flatMap(({ text }) => /[\w-]{22}\.[\w-]{22}/.exec(text)?.[0] ?? []);
}
