import { spawn } from 'node:child_process';
import { printable } from '../../../client/display-text/printable.js';
import type { Message } from '../../../client/types.js';
import { snakeCase } from '../../json/content-json.js';
import { iso } from '../../json/iso-time.js';

export type MessageCommandOptions = {
  /** The command line for /bin/sh, exactly as the user has typed it. */
  readonly line: string;
  /** The environment, to which the fields of the message are added. */
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Where the output of the command goes. Its errors go to standard error, unless it is 'nowhere'. */
  readonly output: 'stdout' | 'stderr' | 'nowhere';
  /** Id of the user's account. */
  readonly accountId: string;
};

/** How a command ended: its exit status, or the signal that ended it. */
export type Ending = { readonly status: number | undefined; readonly signal: string | undefined };

const outputs = { stdout: [1, 2], stderr: [2, 2], nowhere: ['ignore', 'ignore'] } as const;

/**
 * Runs a command for each message, whose fields are in the environment (docs/api/scripting.md). Text from other people never becomes
 * part of a shell command.
 */
export class MessageCommand {
  constructor(private readonly options: MessageCommandOptions) {}

  /**
   * `input`: for the command's standard input. `group`: the name of the message's group. Resolves when the command has
   * ended. Rejects if it cannot be started.
   */
  async run(message: Message, input: string, group = ''): Promise<Ending> {
    const { line, env, output, accountId } = this.options;
    const fields = { ...fieldsOf(message, accountId), HOLDFAST_GROUP: printable(group) };
    const child = spawn('/bin/sh', ['-c', line], {
      env: { ...env, ...fields },
      stdio: ['pipe', ...outputs[output]],
    });
    // A client that the person quits does not wait for the command.
    if (output === 'nowhere') child.unref();
    return new Promise((resolve, reject) => {
      child.on('error', reject);
      child.on('close', (status, signal) =>
        resolve({ status: status ?? undefined, signal: signal ?? undefined }),
      );
      // The command may ignore its standard input.
      child.stdin?.on('error', () => undefined);
      child.stdin?.end(input);
    });
  }
}

export function describeEnding({ status, signal }: Ending): string {
  return status === undefined
    ? `was stopped by ${signal ?? 'a signal'}`
    : `failed with exit status ${status}`;
}

/** Without characters that an environment variable cannot contain. */
function fieldsOf(message: Message, me: string): Record<string, string> {
  const isMentioned = message.mentions?.some(({ accountId, everyone }) => everyone || accountId === me);
  return {
    HOLDFAST_TEXT: printable(message.text, true),
    HOLDFAST_SENDER: printable(message.sender),
    HOLDFAST_CONVERSATION: printable(message.conversationId),
    HOLDFAST_SEQ: String(message.seq),
    HOLDFAST_TIME: iso(message.createTime),
    HOLDFAST_MENTIONED: isMentioned ? '1' : '',
    HOLDFAST_ENCRYPTION: snakeCase(message.encryption ?? ''),
    HOLDFAST_FILES: String(message.files?.length ?? 0),
  };
}
