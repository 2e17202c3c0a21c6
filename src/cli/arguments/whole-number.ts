import { InvalidArgumentError } from 'commander';

/** Parses a number for an option or argument. Throws InvalidArgumentError, which ends the command with status 2. */
export function wholeNumber(text: string): number {
  return numberFrom(0, text);
}

/** Parses a count of at least 1. Throws InvalidArgumentError. */
export function countFrom1(text: string): number {
  return numberFrom(1, text);
}

function numberFrom(least: number, text: string): number {
  if (/^\d{1,15}$/.test(text) && Number(text) >= least) return Number(text);
  throw new InvalidArgumentError(`Use a whole number, ${least} or higher.`);
}
