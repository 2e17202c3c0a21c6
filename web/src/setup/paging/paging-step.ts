import type { Contacts } from '../../../../src/client/rpc/contact-client.js';
import type { Conversation } from '../../../../src/client/types.js';
import type { ChangeContacts } from '../../contact-methods/use-contacts.js';
import type { PagingStep, SetupRoute } from '../../navigation/route.js';

export type PagingStepProps = {
  readonly contacts: Contacts;
  readonly change: ChangeContacts;
  /** The channel that gets the alerts, once the owner has chosen it. */
  readonly channel: Conversation | undefined;
  /** The address of another step, for the same channel. */
  readonly to: (step: PagingStep) => SetupRoute;
};
