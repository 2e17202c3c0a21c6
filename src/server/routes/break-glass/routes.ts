import type { Route } from '../../rpc/route.js';
import { listBreakGlass } from './list-break-glass.js';
import { setBreakGlass } from './set-break-glass.js';
import { testPasskey } from './test-passkey.js';

export const breakGlassRoutes: readonly Route[] = [listBreakGlass, setBreakGlass, testPasskey];
