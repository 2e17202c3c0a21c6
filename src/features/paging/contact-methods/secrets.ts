import { amount } from '../../../platform/text/amount.js';
import type { Secret } from '../../secrets/secret.js';
import { readAllRecipients } from './contact-rows.js';

export const contactSecrets: readonly Secret[] = [
  {
    id: 'ntfy_topics',
    rotation: {
      remaining: {
        run: async ({ context }) =>
          (await readAllRecipients(context.store)).filter(({ method }) => method.kind === 'ntfy').length,
        text: (count) =>
          `Kept ${amount(count, 'ntfy topic')}, because new topics would silently stop pages. A thief can read and acknowledge those pages. Have people remove their ntfy contact method and add it again.`,
      },
    },
  },
];
