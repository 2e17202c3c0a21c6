import { Code } from '@connectrpc/connect';
import { CallSignalClient, type OwnCallSignal } from '../../../src/client/rpc/call-signal-client.js';
import { ClientError } from '../../../src/client/client-error.js';
import { isWith } from '../../../src/client/rules/conversation-names.js';
import { Observable } from '../../../src/client/async/observable.js';
import { serverClock } from '../../../src/client/transport/server-clock.js';
import type { ChatEvent, Conversation, Target } from '../../../src/client/types.js';
import type { OpenSession } from '../session/app.js';
import { announce } from '../ui/feedback/announcer.js';
import { changeProblem } from '../ui/feedback/error-text.js';
import { t } from '../i18n/translate.js';
import { WebrtcConnection, type Tracks } from './media/webrtc-connection.js';
import { CallMessage } from './call-message.js';
import { CallRecorder } from './call-recorder.js';
import { endingNote, type Note } from './ending-note.js';
import { setLiveCalls } from './live-calls.js';
import { liveCallsIn } from './live-calls-in.js';
import type { CallView, Ending, Invite, Progress } from './signaling/call-view.js';
import { LocalMedia } from './media/local-media.js';
import type { Sender } from './signaling/roster.js';
import { ServiceSettings } from './service-settings.js';
import type { Sending } from './signaling/signal.js';
import { chime } from './media/sounds.js';
import { repeatSteadily } from './media/steady-timer.js';
import { Switchboard, maxDevices } from './signaling/switchboard.js';

/** The user's side of a call, from the click on. */
export type Line = {
  readonly target: Target;
  readonly media: LocalMedia;
  readonly tracks: Tracks;
  readonly sending: Sending;
};

export type CallManagerView = CallView<WebrtcConnection> & {
  /** False until a server has said that it has calls. */
  readonly isEnabled: boolean;
  readonly line: Line | undefined;
  /** Why a call has ended, or what does not work. */
  readonly note: Note | undefined;
  /** The conversation of the call is on the screen. */
  readonly isStaged: boolean;
};

/** Milliseconds between two ticks, and that a ring may take, or a first message to create its conversation. */
const times = { tick: 1_000, ring: 5_000, creation: 15_000 };
/** Refusals of a signal that repeating it does not change. */
const lasting = /^(VOICE_(CALLS|GROUP)|CONVERSATION_NOT_FOUND)/;

/** The calls of one tab: joins the `Switchboard` to the servers, to WebRTC and to the user's devices. */
export class CallManager {
  private readonly view = new Observable(() => this.build());
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;
  private readonly signals: CallSignalClient;
  private readonly board: Switchboard<WebrtcConnection>;
  private readonly settings: ServiceSettings;
  // If a record fails, the message still says that there was a call.
  private readonly recorder = new CallRecorder({
    now: () => performance.now(),
    record: async (request) =>
      this.signals.record(request).then(
        () => true,
        () => false,
      ),
  });
  private line: Pick<Line, 'target' | 'media'> | undefined;
  /** Of the direct call that this device has started. */
  private message: CallMessage | undefined;
  private note: CallManagerView['note'];
  private isStaged = false;
  private isOnline = false;
  private stopTicks: (() => void) | undefined;

  constructor(private readonly open: OpenSession) {
    const { session, model, saved } = open;
    this.signals = CallSignalClient.of(session.client);
    this.settings = new ServiceSettings(this.signals, () => this.view.changed());
    this.board = new Switchboard({
      accountId: saved.accountId,
      now: () => performance.now(),
      time: () => serverClock.time(),
      newId: () => crypto.randomUUID(),
      send: (signal) => void this.send(signal),
      connect: (onTold) => {
        const tracks = this.line?.media.tracks ?? { audio: undefined, video: undefined };
        return new WebrtcConnection({
          settings: this.settings.current,
          tracks,
          onTold,
          onChange: () => this.tick(),
        });
      },
      isDirect: this.isDirect,
      isBlocked: (accountId) => model.blocked.has(accountId),
      doubt: (sender) => void this.check(sender),
      onPeer: (change, username) => {
        chime(change);
        announce(t(`calls.${change}`, { name: model.people.nameOf(username) }));
      },
      onRingOver: (conversationId, username, isHandled) => {
        // Without this, the node soon turns the notification into a missed call.
        const state = isHandled ? 'handled' : 'missed';
        this.signals.ring({ conversationId, username, state }).catch(() => undefined);
      },
      onEnded: (...end) => this.ended(...end),
    });
  }

  /** Returns a function that hangs up and stops. */
  start(): () => void {
    const { model, saved } = this.open;
    const hangUp = () => this.hangUp();
    const ends = [
      model.on((event) => this.hear(event)),
      model.subscribe(() => this.followConnection()),
      this.subscribe(() => setLiveCalls(liveCallsIn(this.getSnapshot(), saved.username, this.isDirect))),
    ];
    addEventListener('pagehide', hangUp);
    this.followConnection();
    return () => {
      // The session is over, so only the connections can tell the others.
      this.board.setOnline(false);
      this.isOnline = false;
      this.settings.setOnline(false);
      hangUp();
      this.setTicking(false);
      removeEventListener('pagehide', hangUp);
      for (const end of ends) end();
      setLiveCalls(new Map());
    };
  }

  /** Starts a call, answers it or joins it. */
  async call(target: Target, withCamera: boolean): Promise<void> {
    const obstacle = this.obstacleTo(target);
    this.say(obstacle);
    if (obstacle) return;
    const media: LocalMedia = new LocalMedia({
      isGroup: this.find(target)?.group !== undefined,
      onChange: () => this.followMedia(media),
      onProblem: (sentences) => this.say(sentences),
    });
    const line = { target, media };
    const wasRunning = this.devicesIn(target) > 0;
    this.line = line;
    this.setTicking(true);
    try {
      // The credentials of TURN servers expire.
      const [hears] = await Promise.all([media.start('microphone'), this.settings.load()]);
      // Without a microphone one can listen to a call, but nobody is called.
      const mayGoOn = hears || wasRunning;
      if (mayGoOn && withCamera) await media.start('camera');
      if (this.line !== line) return;
      if (!mayGoOn || !this.settings.current.enabled)
        return this.release(mayGoOn ? t('calls.off') : undefined);
      let message: CallMessage | undefined;
      const nameMessage = () => {
        if (this.line !== line) return;
        this.board.setMessage(message?.seq);
        // The user may hang up before the next tick.
        this.recorder.follow(this.board.view, this.isOnline);
      };
      if (this.devicesIn(target) === 0) {
        // The caller has given up while the browser asked for the microphone.
        if (wasRunning) return this.release(t('calls.over'));
        message = new CallMessage(this.open, withCamera, nameMessage);
        // The call of a group goes on without the one who has started it.
        if (!this.find(target)?.group) this.message = message;
        await message.send(target);
      }
      const conversation = this.find(target) ?? (await this.created(target));
      if (this.line !== line) return;
      if (!conversation) return this.release(t('calls.notStarted'));
      if (!media.tracks.audio && this.note) this.say(`${t('calls.unheard')} ${this.note.text}`);
      this.board.join(conversation.id, media.sending);
      nameMessage();
      this.view.changed();
    } catch (error) {
      if (this.line === line)
        this.release(error instanceof ClientError ? changeProblem(error) : t('calls.notStarted'));
    }
  }

  /** Rings a member into the own call in a group. Throws ClientError if the servers refuse or can't be reached. */
  async ring(member: Omit<Invite, 'state'>): Promise<void> {
    const conversationId = this.board.view.call?.conversationId;
    if (conversationId === undefined) return;
    await this.signals.ring(
      { conversationId, username: member.username, state: 'ringing' },
      { patience: times.ring },
    );
    if (this.board.view.call?.conversationId === conversationId) this.board.invite(member);
    this.view.changed();
  }

  hangUp(): void {
    this.board.leave('hungUp');
    this.release();
  }

  decline(conversationId: string): void {
    this.board.decline(conversationId);
    this.view.changed();
  }

  /** Shows a sentence, or none. `passes`: it disappears by itself. */
  say(text: string | undefined, passes = false): void {
    this.note = text === undefined ? undefined : { text, passes };
    this.view.changed();
  }

  setStaged(isStaged: boolean): void {
    this.isStaged = isStaged;
    this.view.changed();
  }

  find({ conversationId, username }: Target): Conversation | undefined {
    const { conversations } = this.open.model.getSnapshot();
    return conversations.find((one) =>
      conversationId ? one.id === conversationId : isWith(one, username ?? ''),
    );
  }

  private readonly isDirect = (conversationId: string): boolean => {
    const conversation = this.find({ conversationId });
    return conversation !== undefined && !conversation.group;
  };

  private build(): CallManagerView {
    const { line, note, isStaged } = this;
    const shown = line && { ...line, tracks: line.media.tracks, sending: line.media.sending };
    return { ...this.board.view, isEnabled: this.settings.current.enabled, line: shown, note, isStaged };
  }

  private obstacleTo(target: Target): string | undefined {
    if (!isSecureContext) return t('calls.needsHttps');
    if (!('RTCPeerConnection' in window && 'mediaDevices' in navigator)) return t('calls.unsupported');
    if (this.line) return t('calls.inAnother');
    if (!this.isOnline) return t('calls.offline');
    return this.devicesIn(target) >= maxDevices ? t('calls.full', { max: maxDevices }) : undefined;
  }

  private devicesIn(target: Target): number {
    const id = this.find(target)?.id;
    return this.board.view.present.filter(({ conversationId }) => conversationId === id).length;
  }

  /** A direct conversation exists after its first message. */
  private async created(target: Target): Promise<Conversation | undefined> {
    return new Promise((resolve) => {
      const finish = () => {
        clearTimeout(timer);
        end();
        resolve(this.find(target));
      };
      const timer = setTimeout(finish, times.creation);
      const end = this.open.model.subscribe(() => this.find(target) && finish());
    });
  }

  private tick(): void {
    this.board.tick();
    this.recorder.follow(this.board.view, this.isOnline);
    this.setTicking(this.line !== undefined || !this.board.isIdle);
    this.view.changed();
  }

  /** Only while there are calls, because these ticks also wake a hidden tab. */
  private setTicking(ticks: boolean): void {
    if (!ticks) this.stopTicks?.();
    this.stopTicks = ticks ? (this.stopTicks ?? repeatSteadily(() => this.tick(), times.tick)) : undefined;
  }

  private hear(event: ChatEvent): void {
    const { board } = this;
    if (event.type === 'call') board.receive(event);
    else if (event.type === 'conversationLeft') board.expel(event.conversationId, this.open.saved.accountId);
    else if (event.type === 'accountDeleted') board.expel(event.conversationId, event.accountId);
    else if (event.type === 'message' && event.message.event) {
      const { conversationId, senderId, event: change } = event.message;
      if (change.kind === 'left') board.expel(conversationId, senderId);
      if (change.kind === 'removed')
        for (const one of change.members) board.expel(conversationId, one.accountId);
    } else return;
    // How the last call has ended is no news once the next one rings.
    if (this.note?.passes && board.view.callers.length > 0) this.note = undefined;
    if (!board.isIdle) this.setTicking(true);
    this.view.changed();
  }

  private followConnection(): void {
    const isOnline = this.open.model.getSnapshot().connection.state === 'connected';
    this.settings.setOnline(isOnline);
    if (isOnline && this.note?.text === t('calls.offline')) this.say(undefined);
    this.isOnline = isOnline;
    this.board.setOnline(isOnline);
  }

  private followMedia(media: LocalMedia): void {
    if (this.line?.media !== media) return;
    for (const { connection } of this.board.view.call?.peers ?? []) connection?.setTracks(media.tracks);
    this.board.setSending(media.sending);
    this.view.changed();
  }

  private async send(signal: OwnCallSignal): Promise<void> {
    try {
      await this.signals.send(signal, { patience: 0 });
    } catch (error) {
      // The protocol repeats what is lost.
      if (!(error instanceof ClientError) || this.board.view.call?.conversationId !== signal.conversationId)
        return;
      if (!lasting.test(error.reason) && error.code !== Code.PermissionDenied) return;
      this.hangUp();
      this.say(changeProblem(error));
    }
  }

  /** The event that somebody was removed can be missed. Without an answer of the servers, the person stays. */
  private async check({ conversationId, accountId, username }: Sender): Promise<void> {
    if (!this.find({ conversationId })?.group) return;
    const { groups } = this.open.session.client;
    const page = await groups
      .listMembers({ conversationId, pattern: username }, { patience: 0 })
      .catch(() => undefined);
    if (page?.nextPageToken === '' && page.items.every((one) => one.accountId !== accountId))
      this.board.expel(conversationId, accountId);
  }

  private ended(ending: Ending, conversationId: string, progress?: Progress): void {
    this.message?.end(ending, progress);
    this.message = undefined;
    const name = () => this.open.model.people.nameOf(this.find({ conversationId })?.title ?? '');
    this.release();
    this.recorder.follow(this.board.view, this.isOnline);
    this.note = endingNote(ending, name);
    this.view.changed();
  }

  private release(sentence?: string): void {
    const { line } = this;
    this.line = undefined;
    this.message?.end('hungUp');
    this.message = undefined;
    line?.media.close();
    if (sentence) this.say(sentence);
    this.view.changed();
  }
}
