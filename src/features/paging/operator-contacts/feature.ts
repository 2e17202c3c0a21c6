import { contactMethodsFeature } from '../contact-methods/feature.js';
import { defineFeature } from '../../define-feature.js';
import { notificationsFeature } from '../../messaging/notifications/feature.js';
import { OperatorContacts, type Contacts } from './operator-contacts.js';

type OperatorContactsOptions = {
  /** Keeps the contacts outside the store. It also gets unchanged ones. Default: they are not kept. */
  readonly saveContacts?: ((contacts: Contacts) => Promise<void>) | undefined;
};

export const operatorContactsFeature = defineFeature({
  needs: [contactMethodsFeature, notificationsFeature],
  create(parts, { saveContacts }: OperatorContactsOptions) {
    return { services: {}, jobs: [saveContacts && new OperatorContacts(parts, saveContacts)] };
  },
});
