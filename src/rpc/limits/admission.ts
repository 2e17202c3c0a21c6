import { ChatError } from '../../chat/errors/chat-error.js';
import { OverloadDetector, type OverloadDependencies } from './overload-detector.js';

/** An overloaded node refuses calls in this order, and never those that are `exempt`. */
type Priority = 'signal' | 'subscription' | 'background' | 'ordinary' | 'send' | 'exempt';

export type RequestClass = {
  /** Default: `ordinary`. Nodes, health checks and admins are exempt, and so are sign-ins and voice calls, which have their own limits. */
  readonly priority?: Priority;
  /** The work is small and waits for no helper service, so its duration shows the load. Only for unary routes. */
  readonly timed?: boolean;
};

type Refusable = Exclude<Priority, 'exempt'>;

/** `delay`: in multiples of the target. The errors are shared, because a stack trace costs more than the refusal. */
const rules: Readonly<Record<Refusable, { readonly delay: number; readonly error: ChatError }>> = {
  signal: { delay: 1, error: refusal(10_000) },
  subscription: { delay: 1, error: refusal(2_000) },
  background: { delay: 1.25, error: refusal(3_000) },
  ordinary: { delay: 2, error: refusal(1_000) },
  send: { delay: 3, error: refusal(1_000) },
};
/** Sends in flight that are always admitted: they share commits. */
const minSends = 256;
/** Subscriptions that are admitted in each window at any delay, so that only a storm of them has to wait. */
const minSubscriptions = 10;
/** Windows for which a refused send holds back the later ones of its login. */
const holdWindows = 4;
/** Characters. The header and the id are not validated yet, and longer ones are invalid. */
const maxKeyLength = 512;

type Call = { readonly authorization: string | undefined; readonly operator?: string | undefined };

/** Refuses calls while the node is overloaded, the least important first, before any work is done for them. */
export class Admission {
  private readonly detector: OverloadDetector;
  private sends = 0;
  private subscriptions = { window: 0, count: 0 };
  /** The first refused send of each login, oldest first. */
  private readonly holds = new Map<string, { readonly id: string; readonly untilWindow: number }>();

  constructor(private readonly dependencies: OverloadDependencies) {
    this.detector = new OverloadDetector(dependencies);
  }

  get overloaded(): boolean {
    return this.detector.overloaded;
  }

  /** Throws SERVER_OVERLOADED. If it returns a time, `finish` has to be called with it. */
  admit({ priority = 'ordinary', timed }: RequestClass, call: Call, request: object): number | undefined {
    if (priority === 'exempt' || call.operator !== undefined) return undefined;
    const now = this.dependencies.elapsed();
    const login = keyOf(call.authorization);
    const delay = this.detector.arrive(now, login, priority !== 'send' && priority !== 'subscription');
    const rule = rules[priority];
    let refused = delay >= rule.delay;
    if (priority === 'send') refused = this.holdsBack(login, request, refused && this.sends >= minSends);
    else if (priority === 'subscription') refused &&= this.isStorm();
    if (refused) throw rule.error;
    if (!timed) return undefined;
    if (priority === 'send') this.sends += 1;
    this.detector.begin();
    return now;
  }

  finish({ priority }: RequestClass, began: number, succeeded: boolean): void {
    if (priority === 'send') this.sends -= 1;
    this.detector.end(began, succeeded);
  }

  /** Sends that are on their way behind a refused one would overtake it, so they are refused until it comes again. */
  private holdsBack(login: string, send: { readonly clientMessageId?: string }, isFull: boolean): boolean {
    const { holds } = this;
    if (!isFull && holds.size === 0) return false;
    const { window } = this.detector;
    for (const [held, { untilWindow }] of holds) {
      if (untilWindow > window) break;
      holds.delete(held);
    }
    const id = keyOf(send.clientMessageId);
    const hold = holds.get(login);
    if (hold && (id === '' || id !== hold.id)) return true;
    holds.delete(login);
    if (isFull) holds.set(login, { id, untilWindow: window + holdWindows });
    return isFull;
  }

  private isStorm(): boolean {
    const { window } = this.detector;
    if (this.subscriptions.window !== window) this.subscriptions = { window, count: 0 };
    this.subscriptions.count += 1;
    return this.subscriptions.count > minSubscriptions;
  }
}

function refusal(retryDelay: number): ChatError {
  return new ChatError('SERVER_OVERLOADED', { retryDelay });
}

function keyOf(text = ''): string {
  return text.length > maxKeyLength ? '' : text;
}
