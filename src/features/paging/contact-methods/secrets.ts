import { amount } from '../../../platform/text/amount.js';
import { keptByRotation, type Secret } from '../../secrets/secret.js';
import { readAllRecipients } from './contact-rows.js';
import { contactTables } from './tables.js';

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
  {
    id: 'paging_secrets',
    rotation: keptByRotation(
      contactTables.providerSecret,
      (count) =>
        `Kept the token or password of ${amount(count, 'paging provider')}. Replace each at its provider, then enter the new one under Admin → Paging.`,
    ),
  },
];
