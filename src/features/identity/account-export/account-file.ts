import type { Core } from '../../../chat/chat-host.js';
import { yieldToEventLoop } from '../../../chat/concurrency/yield-to-event-loop.js';
import { isGroupId } from '../../../chat/context/ids.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { Pagination } from '../../../chat/pagination/pagination.js';
import { callerProfile } from '../../../chat/people/account-lookup.js';
import { foldUsername, validateUsername } from '../../../chat/people/username.js';
import { tables } from '../../../chat/tables/tables.js';
import type { Actor } from '../../../chat/service/staff.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { conversationLines } from './conversation-lines.js';
import type { FileSubject } from './file-subject.js';
import { messageLines } from './message-lines.js';
import { profileLines } from './profile-lines.js';

/** Characters after which a part ends. It can exceed this by one message with all its earlier texts. */
const enough = 256_000;
/** Maximum number of reads for one part: a person may have written little in a long conversation. */
const most = 50;

/**
 * Contents of a page token: conversation id, next message, number of lines so far, and the audit log entry
 * that records this export.
 */
const shape = ['text', 'number', 'number', 'number'] as const;

/** Some lines of the file (docs/api/account-file.md). The last part has an empty token. */
export type FilePart = { readonly text: string; readonly nextPageToken: string };

/** Exports everything that the service stores about one account. `pageToken`: empty for the first part. */
export interface AccountFiles {
  /** The caller's own data, with the conversations that it can read. */
  own(caller: Caller, pageToken: string): Promise<FilePart>;
  /**
   * Another person's data, with the messages that it has sent. Throws ADMINISTRATORS_ONLY,
   * SERVICE_OWNERS_ONLY or ACCOUNT_NOT_FOUND.
   */
  ofOther(
    actor: Actor,
    request: { readonly username: string; readonly pageToken: string },
  ): Promise<FilePart>;
}

/**
 * Produces the file with everything that the service stores about one account (docs/api/account-file.md), part by
 * part. The server keeps no state between two parts, so another node can produce the next one.
 */
export class AccountFileStore implements AccountFiles {
  constructor(
    private readonly core: Pick<Core, 'context' | 'service' | 'accesses' | 'allTables' | 'hooks'>,
  ) {}

  async own(caller: Caller, pageToken: string): Promise<FilePart> {
    const { accountId } = caller;
    const { username } = (await callerProfile(this.core.context.store, accountId)).record;
    return this.part({ accountId, username, caller }, pageToken, 0);
  }

  async ofOther(
    actor: Actor,
    { username, pageToken }: Parameters<AccountFiles['ofOther']>[1],
  ): Promise<FilePart> {
    validateUsername(username);
    const { subject, entry } = await this.core.service.change({
      reads: [tables.account.at(foldUsername(username))],
      apply: (tx, [row]) => {
        tx.staff.requireAdministrator(actor);
        const account = row?.record;
        if (account?.state !== 'active' && account?.state !== 'disabled')
          throw new ChatError('ACCOUNT_NOT_FOUND');
        const { id, username: name } = account;
        tx.staff.requirePower(actor, id);
        return {
          subject: { accountId: id, username: name, caller: undefined },
          // Log each export once. The page token of the next part carries the number of this log entry.
          entry:
            pageToken === '' ? tx.log(actor, { action: 'account.export', subjectId: id, subject: name }) : 0,
        };
      },
    });
    return this.part(subject, pageToken, entry, actor);
  }

  private async part(
    subject: FileSubject,
    pageToken: string,
    logged: number,
    actor?: Actor,
  ): Promise<FilePart> {
    const { accountId, caller } = subject;
    const query = ['account file', accountId, caller ? 1 : 0];
    const pagination = new Pagination(query, { pageSize: 0, pageToken }, shape);
    const [id, from, before, entry] = pagination.position ?? ['', 0, 0, logged];
    if (actor && pagination.position) await this.requireLogged(actor, accountId, entry);
    const lines = pagination.position ? [] : toJson(await profileLines(this.core, subject));
    let size = lines.reduce((sum, line) => sum + line.length, 0);
    let position: { readonly id: string; readonly from: number } | undefined = { id, from };
    for (let looks = 0; position && looks < most && size < enough; looks += 1) {
      let found: readonly string[];
      if (position.from === 0) {
        const next = await this.conversationAfter(accountId, position.id);
        found = next === undefined ? [] : toJson(await conversationLines(this.core, subject, next));
        position = next === undefined ? undefined : { id: next, from: 1 };
      } else {
        const stretch = await messageLines(this.core, subject, position, enough - size);
        found = stretch.lines;
        position = { id: position.id, from: stretch.next };
      }
      for (const line of found) size += line.length;
      lines.push(...found);
      await yieldToEventLoop();
    }
    const count = before + lines.length;
    // This line marks the file as complete.
    if (!position) lines.push(JSON.stringify({ type: 'end', lines: count }));
    return {
      text: lines.map((line) => `${line}\n`).join(''),
      nextPageToken: position ? pagination.tokenAt([position.id, position.from, count, entry]) : '',
    };
  }

  /** Direct conversations come first, then groups, both ordered by id. */
  private async conversationAfter(accountId: string, id: string): Promise<string | undefined> {
    const [direct, groups] = [
      tables.entry.range(accountId).first(1),
      tables.groupEntry.range(accountId).first(1),
    ];
    const ranges = isGroupId(id)
      ? [groups.after(tables.groupEntry.at(accountId, id))]
      : [direct.after(tables.entry.at(accountId, id)), groups];
    const [next] = (await read(this.core.context.store, ranges)).flat();
    return next?.parts[1];
  }

  /** Page tokens can be forged, so the token must refer to a log entry about this export by this actor. */
  private async requireLogged(actor: Actor, accountId: string, entry: number): Promise<void> {
    const found = await readRow(this.core.context.store, tables.log.at(entry));
    const { action, subjectId, actorId, by } = found?.record ?? {};
    const isActor = actor.kind === 'operator' ? by === 'operator' : actorId === actor.accountId;
    if (action !== 'account.export' || subjectId !== accountId || !isActor)
      throw new ChatError('PAGE_TOKEN_INVALID');
  }
}

function toJson(lines: readonly object[]): string[] {
  return lines.map((line) => JSON.stringify(line));
}
