import type { LostMessage } from './find-lost.js';

const lackTexts = {
  conversation: 'Its conversation is lost too.',
  original: 'The forwarded message is lost too.',
  thread: 'Its thread is lost, so it goes to the conversation.',
  quote: 'The message that it replied to is lost.',
  files: 'Add its files again yourself:',
  urgency: 'It is over an hour old, so it will not be urgent again.',
};

export function lostSummary(count: number): string {
  return `The service was restored and has lost ${count} of your messages.`;
}

/** What keeps a message from being sent again as it was, in English. Empty if nothing does. */
export function lostDetails({ lacks, fileNames, refusal }: LostMessage): string {
  const texts = lacks.map((lack) =>
    lack === 'files' ? `${lackTexts.files} ${fileNames.join(', ')}` : lackTexts[lack],
  );
  return [...(refusal === undefined ? [] : [refusal]), ...texts].join(' ');
}
