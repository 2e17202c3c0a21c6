import { Argument, type Command } from 'commander';
import type { GlobalOptions } from '../../arguments/global-options.js';
import { jsonLine } from '../../errors/json-line.js';
import { examples, wantsJson } from '../../session/command.js';
import { CliSession } from '../../session/session.js';
import { bashScript } from './bash-script.js';
import { commandTree } from './command-tree.js';
import { fishScript } from './fish-script.js';
import { Proposals } from './proposals.js';
import { zshScript } from './zsh-script.js';

const scripts = { bash: bashScript, zsh: zshScript, fish: fishScript };
type Shell = keyof typeof scripts;

/** What servers are asked for. */
const asked = ['people', 'who', 'groups', 'joinable', 'members', 'sessions'] as const;

export function addCompletionCommand(program: Command): void {
  program
    .command('completion')
    .addArgument(new Argument('<shell>', 'your shell').choices(Object.keys(scripts)))
    .description('print a tab completion script for your shell')
    .addHelpText(
      'after',
      `${examples(
        'source <(holdfast completion bash)',
        'source <(holdfast completion zsh)',
        'holdfast completion fish > ~/.config/fish/completions/holdfast.fish',
      )}

Add the first line to ~/.bashrc, or the second to ~/.zshrc after compinit.`,
    )
    .action((shell: Shell, _options: object, command: Command) => {
      const script = scripts[shell](commandTree(program));
      process.stdout.write(wantsJson(command) ? `${jsonLine({ shell, script })}\n` : script);
    });

  program
    .command('__complete', { hidden: true })
    .argument('<kind>')
    .argument('[typed...]')
    .action(async (kind: string, typed: readonly string[]) => {
      for (const name of await propose(kind, typed)) process.stdout.write(`${name}\n`);
    });
}

/** Names of a kind, for a completion script. Returns none if a request fails or takes too long. Never throws. */
async function propose(kind: string, typed: readonly string[]): Promise<readonly string[]> {
  const session = new CliSession(globalsIn(typed), process.env);
  try {
    const names = await find(session, kind, typed);
    // Other characters could have a meaning in the shell.
    return [...new Set(names)].filter((name) => /^#?[\w.-]+$/.test(name));
  } catch {
    return [];
  } finally {
    await session.close();
  }
}

async function find(session: CliSession, kind: string, typed: readonly string[]): Promise<readonly string[]> {
  if (kind === 'logins') return session.file.names();
  const { client, saved } = await session.loggedIn();
  // Names need no decryption, which would be too slow for a key press.
  client.extend(({ encryption }) => (encryption.loader = undefined));
  if (kind === 'outbox') {
    const outbox = await session.outbox(client, saved);
    return outbox.entries.map(({ key }) => key);
  }
  const proposals = new Proposals(client, typed);
  const method = asked.find((one) => one === kind);
  return method ? proposals[method]() : [];
}

/** Finds the global options in an unfinished command line. */
function globalsIn(typed: readonly string[]): GlobalOptions {
  const found: Record<string, string[]> = { '--as': [], '--server': [] };
  const before = typed.slice(0, -1);
  before.forEach((word, i) => {
    const [name = '', value = before[i + 1]] = word.split(/=(.*)/s, 2);
    if (value !== undefined) found[name]?.push(value);
  });
  return { as: found['--as']?.at(-1), server: found['--server'] };
}
