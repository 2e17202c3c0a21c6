import { Translator } from './translator.js';

/** Sentences by error reason. English needs none, because an error brings its own. */
export const errorMessages = new Translator<string>({});

/** The English `message` of an error in the reader's language, with the usernames or the size limit that it names. */
export function errorText(reason: string, message: string): string {
  if (!errorMessages.has(reason)) return message;
  const [, subject = ''] = /^([\w.-]+(?:, [\w.-]+)*): /.exec(message) ?? [];
  const [, size, unit = ''] = /^More than ([\d.]+) (\w+)/.exec(message) ?? [];
  const cause = message.includes('proxy') ? 'proxy' : size === undefined ? 'unknown' : 'limit';
  return errorMessages.format(reason, {
    hasSubject: subject !== '',
    subject,
    cause,
    size: Number(size),
    unit,
  });
}
