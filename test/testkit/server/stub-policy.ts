import { anybody } from '../../../src/rpc/auth/policies.js';

/** For stand-ins of routes: requests are screened as if they needed a session, but none is read. */
export const uncheckedSession = { ...anybody, credential: 'session' } as const;

/** The same for the routes between nodes. */
export const uncheckedNode = { ...anybody, credential: 'node' } as const;
