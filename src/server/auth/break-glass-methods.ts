/**
 * What a break-glass session may call. Nothing here may create or reveal a credential, or change a role.
 * SetEscalationPolicy is missing because a policy can have a hook.
 */
export const breakGlassMethods: ReadonlySet<string> = new Set([
  ...['Logout', 'ListSessions', 'GetSecurity', 'ListLinks', 'GetMail', 'GetServiceRole', 'GetStatus', 'Ping'],
  ...['GetAccount', 'ListAccounts', 'GetProfiles', 'FindPeople', 'SignalPresence', 'GetPresence'],
  ...['GetPrivacy', 'Block', 'Unblock', 'ListBlocked', 'ListTeams', 'GetTeam', 'ListAbsentMembers'],
  ...['ListConversations', 'GetConversation', 'MarkRead', 'SetNotifications', 'ListGroups', 'ListMembers'],
  ...['CreateGroup', 'JoinGroup', 'LeaveGroup', 'AddMembers', 'AddTeamToGroup', 'GetInvitation'],
  ...['Subscribe', 'SendMessage', 'EditMessage', 'DeleteMessages', 'SignalTyping', 'ReportMessage'],
  ...['ListMessages', 'ListUnread', 'GetMessages', 'SearchMessages', 'ListVersions', 'ListChanges'],
  ...['React', 'ListReactions', 'Vote', 'ListVoters', 'ClosePoll', 'ListReaders', 'PinMessage', 'ListPinned'],
  ...['ListAnswers', 'ListThreads', 'GetThreads', 'MarkThreadRead', 'FollowThread', 'SetThreadTitle'],
  ...['CreateFile', 'Upload', 'GetFile', 'Download', 'CreateFileLink', 'DeleteFile', 'ListFiles'],
  ...['MarkUnread', 'MarkAllRead', 'SetSection', 'SaveDraft', 'ListDrafts', 'SaveMessage', 'ListSaved'],
  ...['ListActivity', 'ListKeywords', 'ListEmoji', 'ListStickers', 'ListFolders', 'GetLinkPreview'],
  ...['PressButton', 'ListEphemeral', 'DismissEphemeral', 'ListCommands'],
  ...['ListNotices', 'DismissNotices', 'PreviewEscalationPolicy'],
  ...['SetReminder', 'ListReminders', 'RemoveReminder', 'ListScheduled', 'CancelScheduled', 'MoveMessage'],
  ...['GetPreferences', 'SetLayout', 'GetQuietHours', 'UpdateQuietHours', 'GetCallSettings', 'SignalCall'],
  ...['GetPush', 'SetPushSubscription', 'RemovePushSubscription', 'GetPendingDrill', 'AnswerDrill'],
  ...['AcknowledgeMessage', 'CancelUrgent', 'GetUrgent', 'ListPendingUrgent', 'GetEscalationPolicy'],
  ...['PreviewUrgent', 'ListUrgentTimeline'],
]);
