import type { Route } from '../rpc/route.js';
import { authorityRoutes } from './authority-routes.js';
import { backupRoutes } from './backup-routes.js';
import { certificateRoutes } from './certificate-routes.js';
import { clusterRoutes } from './cluster-routes.js';
import { conversationRoutes } from './conversation-routes.js';
import { features } from '../../features/features.js';
import { groupRoutes } from './group-routes.js';
import { joinTokenRoutes } from './join-token-routes.js';
import { keywordRoutes } from './keyword-routes.js';
import { leadershipRoutes } from './leadership-routes.js';
import { messageChangeRoutes } from './message-change-routes.js';
import { messageRoutes } from './message-routes.js';
import { coreNodeRoutes } from './node-routes.js';
import { peopleRoutes } from './people-routes.js';
import { personalRoutes } from './personal-routes.js';
import { preferenceRoutes } from './preference-routes.js';
import { securityRoutes } from './security-routes.js';
import { sessionRoutes } from './session-routes.js';
import { streamRoutes } from './stream-routes.js';
import { supportRoutes } from './support-routes.js';
import { threadRoutes } from './thread-routes.js';
import { upgradeRoutes } from './upgrade-routes.js';
import { urgentRoutes } from './urgent-routes.js';

const coreRoutes: readonly Route[] = [
  ...authorityRoutes,
  ...backupRoutes,
  ...certificateRoutes,
  ...clusterRoutes,
  ...conversationRoutes,
  ...groupRoutes,
  ...joinTokenRoutes,
  ...keywordRoutes,
  ...leadershipRoutes,
  ...messageChangeRoutes,
  ...messageRoutes,
  ...coreNodeRoutes,
  ...peopleRoutes,
  ...personalRoutes,
  ...preferenceRoutes,
  ...securityRoutes,
  ...sessionRoutes,
  ...streamRoutes,
  ...supportRoutes,
  ...threadRoutes,
  ...upgradeRoutes,
  ...urgentRoutes,
];

/** Without `joinRoutes`, which only the peer port of a managed node serves. */
const allRoutes = [...coreRoutes, ...features.flatMap((feature) => feature.routes ?? [])];

/** The routes on the clients' ports. */
export const routes: readonly Route[] = allRoutes.filter(
  ({ policy }) => policy.credential !== 'operator' && policy.credential !== 'node',
);

/** The routes on the socket in the data folder. */
export const operatorRoutes: readonly Route[] = allRoutes.filter(({ policy }) => policy.operator);

/** The requests that the nodes of a cluster send each other. */
export const nodeRoutes: readonly Route[] = allRoutes.filter(({ policy }) => policy.credential === 'node');
