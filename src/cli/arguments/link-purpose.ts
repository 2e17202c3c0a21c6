import { programName } from '../../platform/text/program-name.js';
import { shellWord } from '../../platform/text/shell-word.js';
import { CliError, exitStatus } from '../errors/cli-error.js';

/** The commands that take a link of the page, by the first part of its route (web/src/navigation/route.ts). */
const commands = {
  signup: {
    what: 'creating an account',
    words: (link: string) => `account create NAME --invitation ${link}`,
  },
  reset: { what: 'resetting a password', words: (link: string) => `account reset ${link}` },
  join: { what: 'joining a channel', words: (link: string) => `channel join ${link}` },
} as const;

export type LinkPurpose = keyof typeof commands;

/**
 * Throws CliError, with the right command, for a link of another purpose: the server would only say that it has expired.
 * Codes without a link pass.
 */
export function requirePurpose(purpose: LinkPurpose, link: string): void {
  const [, route] = /#\/(signup|reset|join)\//.exec(link) ?? [];
  if (route === undefined || route === purpose) return;
  const { what, words } = commands[route as LinkPurpose];
  throw new CliError(exitStatus.usage, `This link is for ${what}.`, {
    hint: `Use it with: ${programName()} ${words(shellWord(link))}`,
  });
}
