import { defineFeature } from '../define-feature.js';
import { notificationsFeature } from '../notifications/feature.js';
import { secretRotationReasons } from './reasons.js';
import { secretRotationRoutes } from './routes.js';
import { SecretRotation } from './secret-rotation.js';

export const secretRotationFeature = defineFeature({
  needs: [notificationsFeature],
  reasons: secretRotationReasons,
  routes: secretRotationRoutes,
  create: (parts) => ({ services: { secretRotation: new SecretRotation(parts) } }),
});
