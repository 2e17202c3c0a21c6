// Who may call what, written down apart from the routes' policies, so that opening a method takes a change in both places.

/** They change nothing that others see, and are not counted. */
const reading = [
  ...[
    'ListConversations',
    'GetConversation',
    'ListMembers',
    'ListBots',
    'GetStatus',
    'GetAccount',
    'GetProfiles',
  ],
  ...['Subscribe', 'ListMessages', 'ListUnread', 'GetMessages', 'SearchMessages', 'ListChanges', 'MarkRead'],
  ...['ListVersions', 'ListReactions', 'ListVoters', 'ListReaders', 'ListPinned', 'GetPresence'],
  ...['GetFile', 'Download', 'CreateFileLink', 'ListFiles'],
  ...['ListAnswers', 'ListThreads', 'GetThreads', 'MarkThreadRead', 'FollowThread'],
  ...['GetUrgent', 'ListUrgentTimeline', 'GetEscalationPolicy', 'ListUnresolvedAlerts', 'ListAlertHistory'],
  ...['ListPresses', 'ListCommands'],
  'GetOnCall',
  ...['GetIncident', 'ListIncidents', 'ListIncidentTimeline'],
];
/** Parts of a change that is counted elsewhere. */
const accompanying = ['Upload', 'SignalTyping', 'SignalPresence', 'ConfirmPresses'];
const writing = [
  ...['SendMessage', 'EditMessage', 'DeleteMessages', 'React', 'PinMessage', 'ReportMessage'],
  ...['CreateFile', 'DeleteFile'],
  ...['Vote', 'ClosePoll', 'CancelUrgent'],
  ...['ResolveUrgent', 'SnoozeUrgent', 'EscalateUrgent', 'HandOverUrgent'],
  ...['MoveMessage', 'SetThreadTitle'],
  ...['ChangeIncident', 'AttachAlert', 'MarkIncidentMessage'],
  ...['PostEphemeral', 'ReplaceEphemeral', 'DismissEphemeral', 'SetCommands'],
];
const managing = [
  ...['CreateGroup', 'UpdateGroup', 'AddMembers', 'RemoveMember', 'ListReports', 'DismissReport'],
  ...['CreateInvitation', 'ListInvitations', 'RevokeInvitation'],
];

export const methodsOfScopes = {
  post: new Set(),
  read: new Set(reading),
  write: new Set([...reading, ...accompanying, ...writing]),
  manage: new Set([...reading, ...accompanying, ...writing, ...managing]),
};
export const countedForBots = [...writing, ...managing];

/** They return messages that a bot could answer. */
export const hearing = [
  ...['ListMessages', 'ListUnread', 'GetMessages', 'SearchMessages', 'ListChanges'],
  ...['ListAnswers', 'ListThreads', 'GetThreads', 'ListPinned'],
  ...['GetIncident', 'ListIncidents', 'ListIncidentTimeline'],
];

/**
 * What a break-glass session may call. Nothing here may create or reveal a credential, or change a role.
 * SetEscalationPolicy is missing because a policy can have a hook.
 */
export const breakGlassMethods = [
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
  ...['ListNotices', 'DismissNotices', 'PreviewEscalationPolicy', 'SetTextReminder'],
  ...['SetReminder', 'ListReminders', 'RemoveReminder', 'ListScheduled', 'CancelScheduled', 'MoveMessage'],
  ...['GetPreferences', 'SetLayout', 'GetQuietHours', 'UpdateQuietHours', 'GetCallSettings', 'SignalCall'],
  ...['GetPush', 'SetPushSubscription', 'RemovePushSubscription', 'GetPendingDrill', 'AnswerDrill'],
  ...['AcknowledgeMessage', 'CancelUrgent', 'GetUrgent', 'ListPendingUrgent', 'GetEscalationPolicy'],
  ...['PreviewUrgent', 'ListUrgentTimeline', 'ListUnresolvedAlerts', 'ListAlertHistory'],
  ...['ResolveUrgent', 'SnoozeUrgent', 'EscalateUrgent', 'HandOverUrgent', 'ListEscalationPaths'],
  ...['RecordCall', 'RingMember'],
  ...['DeclareIncident', 'ChangeIncident', 'AttachAlert', 'MarkIncidentMessage'],
  ...['GetIncident', 'ListIncidents', 'ListIncidentTimeline'],
  'ListSharedPolicies',
  ...['ListSchedules', 'GetSchedule', 'PreviewSchedule', 'GetOnCall', 'GetOnCallSettings'],
  ...['AddOverride', 'RemoveOverride', 'SwapShifts', 'GetOnCallReport'],
  // The secrets that these return are useless without the recovery key.
  ...['GetEncryption', 'PutDevice', 'PutDehydratedDevice', 'GetKeys', 'PutSignature'],
  ...['GetTrust', 'PutTrust', 'AdvanceDevice'],
  ...['SendToInboxes', 'ListInbox', 'DeleteInboxItems', 'PutBackupKeys', 'ListBackupKeys'],
  ...['CreateEncryptedConversation', 'GetRoster', 'AppendToRoster'],
];

/**
 * What an on-call token may call. Nothing here may reveal a message, or a credential that can read one.
 * ReplaceIntegrationUrl is missing because it can replace any bot's token.
 */
export const onCallTokenMethods = [
  'GetAccount',
  'GetProfiles',
  'GetServiceRole',
  'ListTeams',
  'GetTeam',
  'CreateTeam',
  'UpdateTeam',
  'ListConversations',
  'ListGroups',
  'ListMembers',
  'CreateGroup',
  'AddMembers',
  'ListSchedules',
  'PreviewSchedule',
  'CreateSchedule',
  'UpdateSchedule',
  'DeleteSchedule',
  'GetSchedule',
  'AddOverride',
  'RemoveOverride',
  'GetEscalationPolicy',
  'SetEscalationPolicy',
  'ListSharedPolicies',
  'SetSharedPolicy',
  'DeleteSharedPolicy',
  'ListIntegrations',
  'CreateIntegration',
  'UpdateIntegration',
  'DeleteIntegration',
  'ListHeartbeatMonitors',
  'CreateHeartbeatMonitor',
  'UpdateHeartbeatMonitor',
  'DeleteHeartbeatMonitor',
];
