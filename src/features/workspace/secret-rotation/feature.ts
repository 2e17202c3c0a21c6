import { botsFeature } from '../../integrations/bots/feature.js';
import { contactMethodsFeature } from '../../paging/contact-methods/feature.js';
import { defineFeature } from '../../define-feature.js';
import { emailInvitationsFeature } from '../../identity/email-invitations/feature.js';
import { monitorsFeature } from '../../paging/monitors/feature.js';
import { notificationsFeature } from '../../messaging/notifications/feature.js';
import { onCallFeature } from '../../paging/on-call/feature.js';
import { scimFeature } from '../../identity/scim/feature.js';
import { singleSignOnFeature } from '../../identity/single-sign-on/feature.js';
import { SecretRotation } from './secret-rotation.js';

export const secretRotationFeature = defineFeature({
  needs: [
    singleSignOnFeature,
    botsFeature,
    emailInvitationsFeature,
    monitorsFeature,
    contactMethodsFeature,
    notificationsFeature,
    onCallFeature,
    scimFeature,
  ],
  create: (parts) => ({ services: { secretRotation: new SecretRotation(parts) } }),
});
