import { CliError, exitStatus } from '../errors/cli-error.js';
import { wholeNumber } from './whole-number.js';

export const numberHelp = 'the message number, as shown by "read"';

export function seqFrom(number: string): number {
  try {
    return wholeNumber(number);
  } catch {
    throw new CliError(exitStatus.usage, `${number} is not a message number`);
  }
}
