import { encryptedPrefix } from '../../../client-node/encrypted-names.js';
import { encryptionAdvice } from '../../../client-node/encryption-text.js';
import { placeSearch } from '../../../client-node/place-search.js';
import { messageStateNote } from '../../../client/display-text/message-state-text.js';
import { pollState } from '../../../client/display-text/poll-state.js';
import { InvalidArgumentError, Option, type Command } from 'commander';
import type { ChatClient } from '../../../client/chat-client.js';
import { hasReason } from '../../../client/client-error.js';
import { titledExcerpt } from '../../../client/display-text/files-text.js';
import { printableExcerpt } from '../../../client/display-text/printable-excerpt.js';
import { printable } from '../../../client/display-text/printable.js';
import { urgencyNote } from '../../../client/display-text/urgency-note.js';
import { parseSearch } from '../../../client/input/search-query.js';
import { SearchClient, type SearchRequest } from '../../../client/rpc/search-client.js';
import type { SearchHit } from '../../../client/types.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { partOf, withListOptions, type ListOptions } from '../../arguments/list-options.js';
import { collect } from '../../arguments/pages.js';
import { findReadableTarget } from '../../arguments/readable-target.js';
import { demandEncrypted, encryptedHelp, parseTarget, whoHelp } from '../../arguments/target.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { searchHitJson } from '../../json/chat-json.js';
import { iso } from '../../json/iso-time.js';
import { namesOf } from '../../output/conversation-names.js';
import { localTime, shortened, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import type { CliSession } from '../../session/session.js';

const dayFilters = ['before', 'after', 'on'] as const;

type SearchOptions = ListOptions & {
  readonly in?: string;
  readonly encrypted?: boolean;
  readonly from?: string;
  readonly before?: string;
  readonly after?: string;
  readonly on?: string;
  readonly has?: string;
  readonly best?: boolean;
  readonly forms?: boolean;
  readonly joined?: boolean;
  readonly unjoined?: boolean;
};

/** Number of letters of a message that are printed. */
const shownLetters = 120;

export function addSearchCommand(program: Command): void {
  const command = program
    .command('search')
    .argument('[words...]', 'words, \'"exact phrases"\', and filters such as from:ben')
    .option('--in <who>', `search only this conversation: ${whoHelp}`)
    .option('--encrypted', `with --in: ${encryptedHelp}`)
    .option('--from <username>', "only messages from this person; use 'me' for your own", username)
    .option('--before <day>', 'only messages before this day, month or year, such as 2026-11', day)
    .option('--after <day>', 'only messages after this day, month or year', day)
    .option('--on <day>', 'only messages sent during this day, month or year', day)
    .addOption(
      new Option('--has <what>', 'only messages that contain a file or a link').choices(['file', 'link']),
    )
    .option('--joined', "leave out public channels that you haven't joined")
    .addOption(new Option('--unjoined', 'include them, also with --json or a pipe').conflicts('joined'))
    .option('--forms', 'find other forms of English words, also with --json or a pipe')
    .option('--no-forms', 'find words only as typed')
    .option('--best', 'sort exact word matches first (default: newest first)');
  withListOptions(command, 20)
    .description('search messages for words or parts of words')
    .addHelpText(
      'after',
      `${examples(
        'holdfast search report',
        'holdfast search \'"exact phrase"\' from:ben',
        "holdfast search --in '#ops' --after 2026-11 backup",
        'holdfast search --from ben --has file',
        'holdfast search kettle -broken -from:ben',
        "holdfast search 'repair*' OR fixed",
        'holdfast search -- --verbose',
      )}

You can also type filters in the query, such as:
  from:ben  in:#ops  before:2026-11-01  after:2026  on:2026-11-01  has:file

At a terminal, "deploying" also finds "deployed", unless it's a quoted phrase.

Put a dash before a word, phrase or filter to exclude it. Inside a quoted
phrase, "-", "*" and "OR" have no special meaning.

Encrypted conversations are only searched if you name one. That search runs on
this device.`,
    )
    .action(
      act<SearchOptions>(
        async (session, words, options) => search(session, words.join(' '), withDemand(options)),
        (words, options, reason) => nameIn(words.join(' '), options, reason),
      ),
    );
}

function withDemand({ encrypted, ...options }: SearchOptions): SearchOptions {
  if (!encrypted) return options;
  if (options.in === undefined) throw new CliError(exitStatus.usage, '--encrypted needs --in');
  return { ...options, in: demandEncrypted(options.in) };
}

async function search(session: CliSession, typed: string, options: SearchOptions): Promise<void> {
  const text = typed.trim();
  const filters = filtersOf(options);
  if (text === '' && filters === '' && options.in === undefined) {
    throw new CliError(exitStatus.usage, 'specify a word to search for, or a filter such as --from ben');
  }
  const { client } = await session.loggedIn();
  // Scripts expect the words that they typed, in results that they can reply or react to.
  const isForPerson = process.stdout.isTTY && !session.options.json;
  const request = await placeSearch(client, {
    ...(await placeOf(client, options.in, `${filters} ${text}`)),
    bestFirst: options.best,
    wordForms: options.forms ?? isForPerson,
    includeUnjoined: options.unjoined ?? (isForPerson && !options.joined),
  });
  const calls = SearchClient.of(client);
  const missed = { isCut: false, hasUndecrypted: false, before: 0 };
  const { items, nextPageToken } = await collect(partOf(options), async (page) => {
    const results = await calls.messages({ ...request, ...page }).catch((error: unknown) => {
      throw withPlace(error, nameIn(text, options, 'CONVERSATION_NOT_FOUND'));
    });
    missed.isCut ||= results.isCut;
    missed.hasUndecrypted ||= results.hasUndecrypted === true;
    missed.before = Math.max(missed.before, results.missingBefore);
    return { items: results.hits, nextPageToken: results.nextPageToken };
  });
  if (session.options.json) for (const hit of items) session.output.print('', searchHitJson(hit));
  else await printHits(session, client, items);
  if (items.length === 0 && options.page === undefined) session.output.note('Nothing was found.');
  if (missed.isCut) {
    const advice = 'Try more specific words, or search one conversation with --in.';
    session.output.incomplete(`The search timed out, so some results may be missing. ${advice}`, {
      cut: true,
    });
  }
  if (missed.hasUndecrypted) session.output.incomplete(encryptionAdvice.unsearched, { undecrypted: true });
  if (missed.before > 0) {
    const line = `Messages from before ${localTime(missed.before)} may be missing, because the server is still indexing them.`;
    session.output.incomplete(line, { missing_before: iso(missed.before) });
  }
  session.output.more(`search ${commandWords(text, options)}`, nextPageToken);
}

async function printHits(session: CliSession, client: ChatClient, hits: readonly SearchHit[]): Promise<void> {
  const [first] = hits;
  if (!first) return;
  const names = await namesOf(
    client,
    hits.map(({ message }) => message),
  );
  session.output.print(table(hits.map((hit, i) => hitRow(hit, names[i] ?? ''))), {});
  const place = `read ${names[0] ?? ''} --around ${first.message.seq} --limit 20`;
  session.output.note(`To see the first result in context: ${session.output.commandLine(place)}`);
}

function hitRow({ message, excerpt, unjoinedGroup }: SearchHit, name: string): readonly string[] {
  const sender = message.senderDeleted ? '(deleted account)' : printable(message.sender);
  const isBright = hasLooks();
  let left = shownLetters;
  const text = printableExcerpt(titledExcerpt({ message, excerpt })).map((part) => {
    const shown = left > 0 ? shortened(part.text, left) : '';
    left -= part.text.length;
    return part.found && shown !== '' ? bright(shown, isBright) : shown;
  });
  if (message.content?.type === 'poll') {
    const votes = message.content.options.map((option) => option.votes);
    text.push(` (${pollState(message.content)}${votes.some(Boolean) ? `; votes: ${votes.join(', ')}` : ''})`);
  }
  return [
    unjoinedGroup ? `${name} (not joined)` : name,
    String(message.seq),
    localTime(message.createTime),
    `${sender}${urgencyNote(message)}${messageStateNote(message)}: ${text.join('')}`,
  ];
}

/** The server's message is about an id, but somebody was named with whom there is no conversation yet. */
function withPlace(error: unknown, name: string | undefined): unknown {
  if (!hasReason(error, 'CONVERSATION_NOT_FOUND') || name === undefined) return error;
  const { reason } = error;
  const message = `Your conversation with ${name} has no messages yet. (${reason})`;
  return new CliError(exitStatus.refused, message, { cause: error, reason });
}

/** Options as typed filters. They stand before the words, where no open quotation mark takes them in. */
function filtersOf({ from, has, ...days }: SearchOptions): string {
  const all = [
    ['from', from],
    ['has', has],
    ...dayFilters.map((name) => [name, days[name]] as const),
  ] as const;
  return all.flatMap(([name, value]) => (value === undefined ? [] : [`${name}:${value}`])).join(' ');
}

/** Where to search. Titles of groups and ids are no filters that can be typed. */
async function placeOf(
  client: ChatClient,
  who: string | undefined,
  query: string,
): Promise<Pick<SearchRequest, 'query' | 'conversationId'>> {
  if (who === undefined) return { query };
  const { username } = parseTarget(who);
  if (username !== undefined && !who.startsWith(encryptedPrefix)) return { query: `in:${username} ${query}` };
  return { query, conversationId: (await findReadableTarget(client, who)).target.conversationId };
}

/** The only person or group in the filters that a refusal can be about. */
function nameIn(typed: string, options: SearchOptions, reason: string): string | undefined {
  const names = parseSearch(`${filtersOf(options)} ${typed}`).flatMap((piece) =>
    piece.type === 'from' || piece.type === 'in' ? [piece.value] : [],
  );
  const isGroup = reason.startsWith('GROUP');
  const meant = [...names, ...(options.in === undefined ? [] : [options.in])].filter(
    (name) => name.startsWith('#') === isGroup,
  );
  return meant.length === 1 ? meant[0] : undefined;
}

/** What is typed for the next page. */
function commandWords(text: string, options: SearchOptions): string {
  const named = ['in', 'from', 'has', ...dayFilters] as const;
  const values = named.flatMap((name) => {
    const value = options[name];
    return value === undefined ? [] : [`--${name} ${shellWord(value)}`];
  });
  // With a space before it, a dash begins no option.
  const words = text === '' ? [] : [shellWord(text.startsWith('-') ? ` ${text}` : text)];
  const flags = (['best', 'joined', 'unjoined'] as const)
    .filter((name) => options[name])
    .map((name) => `--${name}`);
  const forms = options.forms === undefined ? [] : [options.forms ? '--forms' : '--no-forms'];
  return [...words, ...values, ...flags, ...forms, `--limit ${options.limit}`].join(' ');
}

function username(value: string): string {
  const [piece, ...more] = parseSearch(`from:${value}`);
  if (piece?.type === 'from' && more.length === 0) return piece.value;
  throw new InvalidArgumentError("Use a username, or 'me'.");
}

function day(value: string): string {
  const [piece, ...more] = parseSearch(`on:${value}`);
  if (piece?.type === 'on' && more.length === 0) return value;
  throw new InvalidArgumentError('Use a day such as 2026-11-01, a month such as 2026-11, or a year.');
}

/** Makes a part of a line stand out on a terminal, also without colours. `on`: the line goes to such a terminal. */
function bright(text: string, on: boolean): string {
  return on ? `\u001b[1;4m${text}\u001b[22;24m` : text;
}

/** Whether standard output is a terminal that knows more than plain text. */
function hasLooks(): boolean {
  return process.stdout.isTTY && process.env.TERM !== 'dumb';
}
