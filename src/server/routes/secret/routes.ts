import type { Route } from '../../rpc/route.js';
import { rotateSecrets } from './rotate-secrets.js';

/** The methods of SecretService, for the operator's socket alone. */
export const secretRoutes: readonly Route[] = [rotateSecrets];
