import type { Route } from '../../rpc/route.js';
import { getPreferences } from './get-preferences.js';
import { setLayout } from './set-layout.js';

/** The methods of PreferenceService. */
export const preferenceRoutes: readonly Route[] = [getPreferences, setLayout];
