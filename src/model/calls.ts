/** Maximum length of a signal's content in bytes. A session description with video has some 8 KiB. */
export const maxSignalBytes = 32 * 1_024;
/** Maximum size of a group that can have calls, because signals go to all members. */
export const maxCallMembers = 200;

/** What a device tells other devices about a call. The servers store nothing of it. */
export type CallSignal = {
  readonly conversationId: string;
  /** The sender. */
  readonly accountId: string;
  readonly username: string;
  /** Only this member gets the signal; '': all members do. */
  readonly toAccountId: string;
  /** Only devices read it (docs/api/calls.md). */
  readonly content: string;
};

export type OwnCallSignal = Omit<CallSignal, 'accountId' | 'username'>;

/** As RTCIceServer. */
export type IceServer = { readonly urls: string[]; readonly username: string; readonly credential: string };

export type CallSettings = {
  readonly enabled: boolean;
  readonly iceServers: readonly IceServer[];
  /** Devices use only the TURN servers. */
  readonly relayOnly: boolean;
};
