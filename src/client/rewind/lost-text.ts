import type { LostMessage } from './find-lost.js';

const lackTexts = {
  conversation: 'Its conversation was also lost.',
  original: 'The message you forwarded was also lost.',
  thread: 'Its thread was lost, so it will be sent to the main conversation.',
  quote: 'The message it replied to was lost.',
  files: "You'll need to attach these files again:",
  urgency: "It's more than an hour old, so it won't be sent as urgent.",
};

export function lostSummary(count: number): string {
  return `${count} of your messages ${count === 1 ? 'was' : 'were'} lost when the workspace was restored.`;
}

/** What keeps a message from being sent again as it was, in English. Empty if nothing does. */
export function lostDetails({ lacks, fileNames, refusal }: LostMessage): string {
  const texts = lacks.map((lack) =>
    lack === 'files' ? `${lackTexts.files} ${fileNames.join(', ')}` : lackTexts[lack],
  );
  return [...(refusal === undefined ? [] : [refusal]), ...texts].join(' ');
}
