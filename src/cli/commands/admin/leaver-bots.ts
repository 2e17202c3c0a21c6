import { ClientError } from '../../../client/client-error.js';
import { printable } from '../../../client/display-text/printable.js';
import type { AdminClient } from '../../../client/rpc/admin-client.js';
import type { BotAdminClient, BotCredential, BotMaker } from '../../../client/rpc/bot-admin-client.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { eachOf } from '../../arguments/pages.js';
import type { Output } from '../../output/output.js';

type Calls = Pick<AdminClient, 'listAuditLog' | 'listAccounts'>;
type Named = Pick<BotCredential, 'bot' | 'name'>;

/** What a bot had before one of these has ended with it. */
const endings = ['bot.create', 'bot.remove', 'account.delete'];

/**
 * Names the tokens and hooks that a leaver has made, which can still post and page. They belong to their groups, whose
 * alerts would stop without them, so a person has to decide.
 */
export async function noteBotsOf(
  calls: Calls,
  bots: Pick<BotAdminClient, 'list'>,
  output: Pick<Output, 'note' | 'commandLine'>,
  username: string,
): Promise<void> {
  let left: Awaited<ReturnType<typeof leftBy>>;
  let makers: readonly (BotMaker | undefined)[] = [];
  try {
    left = await leftBy(calls, username);
    if (left.length > 0) {
      const current = (await bots.list()).flatMap(({ credentials }) => credentials);
      // The log does not say which ones were revoked together.
      left = left.filter((one) => current.some((other) => isSame(one, other)));
      makers = current.filter((one) => left.some((other) => isSame(one, other))).map(({ maker }) => maker);
    }
  } catch (error) {
    if (!(error instanceof ClientError)) throw error;
    output.note(
      `Could not check which bot tokens and outgoing webhooks ${printable(username)} created: ${error.message}`,
    );
    return;
  }
  const [first] = left;
  if (!first) return;
  output.note(`${printable(username)} created bot tokens or outgoing webhooks that may still post or page:`);
  for (const { bot, what } of left) output.note(printable(`  ${bot}: ${what}`));
  const command = output.commandLine(`admin disable ${shellWord(first.bot)}`);
  output.note(
    `Channel owners can replace these tokens and webhooks. To stop a bot now: ${printable(command)}`,
  );
  const maker = makers.find((one) => one?.username.toLowerCase() === username.toLowerCase());
  if (!maker) return;
  const revoke = output.commandLine(`admin revoke-tokens ${shellWord(maker.username)}`);
  output.note(`To revoke all of these tokens and webhooks: ${printable(revoke)}`);
}

function isSame(one: Named, other: Named): boolean {
  return one.bot === other.bot && one.name === other.name;
}

/** Reads the audit log from its newest entry, so that the end of a token comes before its creation. */
async function leftBy(calls: Calls, username: string) {
  const made: (Named & { readonly what: string })[] = [];
  const ended = new Set<string>();
  const revoked = new Set<string>();
  const disabled = new Set<string>();
  await eachOf(
    { limit: Infinity },
    (request) => calls.listAuditLog({ actsOnly: true, ...request }),
    ({ action, actor, subject: bot, before: name, after: group }) => {
      if (endings.includes(action)) ended.add(bot);
      // That ends the tokens for good, but hooks only pause.
      else if (action === 'account.disable' || action === 'account.end-sessions') disabled.add(bot);
      else if (action === 'bot.token-revoke') revoked.add(`${bot} ${name}`);
      else if (action === 'bot.token' || action === 'bot.hook') {
        const isToken = action === 'bot.token';
        if (actor.toLowerCase() !== username.toLowerCase() || ended.has(bot)) return;
        // A hook is named even after a deletion: the log has only its server, which others can share.
        if (isToken && (disabled.has(bot) || revoked.has(`${bot} ${name}`))) return;
        made.push({ bot, name, what: `${isToken ? 'token' : 'webhook to'} ${name} in ${group}` });
      }
    },
  );
  const working = new Set<string>();
  for (const bot of new Set(made.map((one) => one.bot))) {
    const { items } = await calls.listAccounts({ text: bot });
    if (items.some((one) => one.username === bot && one.state === 'active')) working.add(bot);
  }
  return made.filter(({ bot }) => working.has(bot)).reverse();
}
