import type { Route } from '../../rpc/route.js';
import { admit } from './admit.js';
import { enrol } from './enrol.js';
import { reissue } from './reissue.js';

/** JoinService. */
export const joinRoutes: readonly Route[] = [admit, enrol, reissue];
