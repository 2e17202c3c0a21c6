import type { ConfiguredSecrets } from '../config/configured-secrets.js';
import type { Chat } from '../features/create-chat.js';
import type { Route, Routes } from '../rpc/route.js';
import { authorityRoutes } from '../node/routes/authority-routes.js';
import { backupRoutes } from '../operations/routes/backup-routes.js';
import { certificateRoutes } from '../node/routes/certificate-routes.js';
import { clusterRoutes } from '../node/routes/cluster-routes.js';
import { conversationRoutes } from '../transport/routes/conversation-routes.js';
import { features } from '../features/features.js';
import { groupRoutes } from '../transport/routes/group-routes.js';
import { joinTokenRoutes } from '../node/routes/join-token-routes.js';
import { keywordRoutes } from '../transport/routes/keyword-routes.js';
import { leadershipRoutes } from '../node/routes/leadership-routes.js';
import { messageChangeRoutes } from '../transport/routes/message-change-routes.js';
import { messageRoutes } from '../transport/routes/message-routes.js';
import { coreNodeRoutes } from '../node/routes/node-routes.js';
import type { NodeServer } from '../node/routes/node-server.js';
import { peopleRoutes } from '../transport/routes/people-routes.js';
import { personalRoutes } from '../transport/routes/personal-routes.js';
import { preferenceRoutes } from '../transport/routes/preference-routes.js';
import { securityRoutes } from '../transport/routes/security-routes.js';
import { sessionRoutes } from '../transport/routes/session-routes.js';
import { streamRoutes } from '../transport/routes/stream-routes.js';
import { supportRoutes, type Diagnostics } from '../operations/routes/support-routes.js';
import { threadRoutes } from '../transport/routes/thread-routes.js';
import { upgradeRoutes } from '../node/routes/upgrade-routes.js';
import type { BackupScheduler } from '../node/status/backup-scheduler.js';
import { secretRoutes } from '../operations/routes/secret-routes.js';
import { urgentRoutes } from '../transport/routes/urgent-routes.js';

/** What the routes of the node and of operations find in `call.server`. */
export type RouteServer = NodeServer & {
  readonly scheduledBackups: BackupScheduler;
  readonly configuredSecrets: ConfiguredSecrets;
  diagnostics(): Promise<Diagnostics>;
};

const coreRoutes: Routes<Chat, RouteServer> = [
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
  ...secretRoutes,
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
