import type { Route } from '../../rpc/route.js';
import { listActivity } from './list-activity.js';
import { listKeywords } from './list-keywords.js';
import { updateKeywords } from './update-keywords.js';

/** The methods of ActivityService. */
export const activityRoutes: readonly Route[] = [listActivity, listKeywords, updateKeywords];
