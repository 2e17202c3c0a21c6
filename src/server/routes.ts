import { adminRoutes } from './routes/admin/routes.js';
import { addMembers } from './routes/add-members.js';
import { block } from './routes/block.js';
import { botRoutes } from './routes/bots/routes.js';
import { changePassword } from './routes/change-password.js';
import { commit } from './routes/commit.js';
import { connectDirectory } from './routes/connect-directory.js';
import { createAccount } from './routes/create-account.js';
import { createGroup } from './routes/create-group.js';
import { createInvitation } from './routes/create-invitation.js';
import { deleteAccount } from './routes/delete-account.js';
import { deleteGroup } from './routes/delete-group.js';
import { deleteMessages } from './routes/delete-messages.js';
import { dismissReport } from './routes/dismiss-report.js';
import { exportAccount } from './routes/export-account.js';
import { findPeople } from './routes/find-people.js';
import { getAccount } from './routes/get-account.js';
import { getConversation } from './routes/get-conversation.js';
import { getNode } from './routes/get-node.js';
import { getProfiles } from './routes/get-profiles.js';
import { getRegistration } from './routes/get-registration.js';
import { resetPassword } from './routes/reset-password.js';
import { getStatus } from './routes/get-status.js';
import { ping } from './routes/ping.js';
import { threadRoutes } from './routes/threads/routes.js';
import { fileRoutes } from './routes/files/routes.js';
import { mailRoutes } from './routes/mail/routes.js';
import { securityRoutes } from './routes/security/routes.js';
import { pushRoutes } from './routes/push/routes.js';
import { quietRoutes } from './routes/quiet/routes.js';
import { scheduledRoutes } from './routes/scheduled/routes.js';
import { callRoutes } from './routes/calls/routes.js';
import { getLinkPreview } from './routes/get-link-preview.js';
import { signInRoutes } from './routes/sign-in/routes.js';
import { joinGroup } from './routes/join-group.js';
import { leaveGroup } from './routes/leave-group.js';
import { listAccounts } from './routes/list-accounts.js';
import { listBlocked } from './routes/list-blocked.js';
import { listConversations } from './routes/list-conversations.js';
import { listGroups } from './routes/list-groups.js';
import { getInvitation } from './routes/get-invitation.js';
import { listInvitations } from './routes/list-invitations.js';
import { listMembers } from './routes/list-members.js';
import { listMessages } from './routes/list-messages.js';
import { listReports } from './routes/list-reports.js';
import { listSessions } from './routes/list-sessions.js';
import { listUnread } from './routes/list-unread.js';
import { login } from './routes/login.js';
import { logout } from './routes/logout.js';
import { listDrafts } from './routes/list-drafts.js';
import { listSaved } from './routes/list-saved.js';
import { markRead } from './routes/mark-read.js';
import { markUnread } from './routes/mark-unread.js';
import { setSection } from './routes/set-section.js';
import { saveDraft } from './routes/save-draft.js';
import { saveMessage } from './routes/save-message.js';
import { removeMember } from './routes/remove-member.js';
import { readPiece } from './routes/pieces/read-piece.js';
import { removePieces } from './routes/pieces/remove-pieces.js';
import { takePiece } from './routes/pieces/take-piece.js';
import { reportMessage } from './routes/report-message.js';
import { revokeInvitation } from './routes/revoke-invitation.js';
import { revokeOtherSessions } from './routes/revoke-other-sessions.js';
import { revokeSession } from './routes/revoke-session.js';
import { getCandidacy } from './routes/get-candidacy.js';
import { probeRaftPort } from './routes/probe-raft-port.js';
import { searchIndex } from './routes/search-index.js';
import { searchMessages } from './routes/search-messages.js';
import { sendMessage } from './routes/send-message.js';
import { setNotifications } from './routes/set-notifications.js';
import { setProfile } from './routes/set-profile.js';
import { setRole } from './routes/set-role.js';
import { getMessages } from './routes/get-messages.js';
import { editMessage } from './routes/edit-message.js';
import { listVersions } from './routes/list-versions.js';
import { react } from './routes/react.js';
import { listReactions } from './routes/list-reactions.js';
import { listReaders } from './routes/list-readers.js';
import { pinMessage } from './routes/pin-message.js';
import { listPinned } from './routes/list-pinned.js';
import { listChanges } from './routes/list-changes.js';
import { subscribe } from './routes/subscribe.js';
import { unblock } from './routes/unblock.js';
import { updateGroup } from './routes/update-group.js';
import { updateSession } from './routes/update-session.js';
import { signalTyping } from './routes/signal-typing.js';
import { signalPresence } from './routes/signal-presence.js';
import { getPresence } from './routes/get-presence.js';
import { getPrivacy } from './routes/get-privacy.js';
import { setPrivacy } from './routes/set-privacy.js';
import { shareLive } from './routes/share-live.js';
import type { Route } from './route.js';
import { importRoutes } from './routes/imports/routes.js';

/** What the nodes of a cluster ask each other. */
export const nodeRoutes: readonly Route[] = [
  getNode,
  shareLive,
  commit,
  takePiece,
  readPiece,
  removePieces,
  searchIndex,
  getCandidacy,
  probeRaftPort,
];

/** All methods of the API, and those for calls between nodes. */
export const routes: readonly Route[] = [
  createAccount,
  getRegistration,
  resetPassword,
  getAccount,
  listAccounts,
  changePassword,
  connectDirectory,
  deleteAccount,
  setProfile,
  getProfiles,
  exportAccount,
  findPeople,
  login,
  logout,
  listSessions,
  revokeSession,
  revokeOtherSessions,
  updateSession,
  listConversations,
  markRead,
  markUnread,
  setSection,
  saveDraft,
  listDrafts,
  getConversation,
  setNotifications,
  createGroup,
  updateGroup,
  deleteGroup,
  listGroups,
  joinGroup,
  leaveGroup,
  addMembers,
  removeMember,
  setRole,
  listMembers,
  createInvitation,
  getInvitation,
  listInvitations,
  revokeInvitation,
  listReports,
  dismissReport,
  sendMessage,
  listMessages,
  listUnread,
  deleteMessages,
  getMessages,
  searchMessages,
  editMessage,
  listVersions,
  react,
  listReactions,
  listReaders,
  pinMessage,
  listPinned,
  saveMessage,
  listSaved,
  listChanges,
  reportMessage,
  subscribe,
  ...threadRoutes,
  ...fileRoutes,
  ...pushRoutes,
  ...mailRoutes,
  ...quietRoutes,
  ...scheduledRoutes,
  ...callRoutes,
  getLinkPreview,
  ...botRoutes,
  ...securityRoutes,
  ...signInRoutes,
  ...adminRoutes,
  ...importRoutes,
  block,
  unblock,
  listBlocked,
  getStatus,
  ping,
  signalTyping,
  signalPresence,
  getPresence,
  getPrivacy,
  setPrivacy,
  ...nodeRoutes,
];
