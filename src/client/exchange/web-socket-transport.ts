import type { Transport } from '@connectrpc/connect';
import { ExchangeTransport } from './exchange-transport.js';
import { exchangePath, type FrameListener, type FrameSocket } from './frame-socket.js';

/** What the WebSockets of browsers and of the package `ws` have in common. */
interface WebSocketLike {
  binaryType: string;
  addEventListener(type: 'message', listener: (event: { readonly data: unknown }) => void): void;
  addEventListener(type: 'open' | 'error' | 'close', listener: () => void): void;
  send(data: Uint8Array<ArrayBuffer>): void;
  close(): void;
  terminate?(): void;
}

export type WebSocketClass = new (url: string, protocols: string[], options: object) => WebSocketLike;

interface UpgradeRequest {
  once(event: 'socket', listener: (socket: { unref(): void }) => void): void;
  end(): void;
}

/** For `ws`. Browsers ignore them. */
const nodeOptions = {
  perMessageDeflate: false,
  finishRequest(request: UpgradeRequest): void {
    request.once('socket', (socket) => socket.unref());
    request.end();
  },
};

type BrowserScope = {
  readonly location?: { readonly href: string };
  readonly navigator?: { readonly onLine?: boolean };
  addEventListener?(type: string, listener: () => void, capture: boolean): void;
};

/** Empty in Node.js. */
const browser = ('process' in globalThis ? {} : globalThis) as BrowserScope;

let leaving = false;
browser.addEventListener?.('pagehide', () => (leaving = true), true);
browser.addEventListener?.('pageshow', () => (leaving = false), true);

/** Only an ordinary request can outlive its page, and fails at once without a network. */
function bypass(): boolean {
  return leaving || browser.navigator?.onLine === false;
}

/** Adds exchanges over WebSockets to the transport for a web port. Without a class for them, it returns `fallback`. */
export function webSocketTransport(
  baseUrl: string,
  fallback: Transport,
  Socket: WebSocketClass | undefined,
): Transport {
  if (!Socket) return fallback;
  return new ExchangeTransport(fallback, (_, listener) => open(Socket, baseUrl, listener), { bypass });
}

function open(Socket: WebSocketClass, baseUrl: string, listener: FrameListener): FrameSocket {
  let socket: WebSocketLike | undefined;
  try {
    const url = new URL(baseUrl.replace(/\/?$/, exchangePath), browser.location?.href);
    socket = new Socket(url.href.replace(/^http/, 'ws'), [], nodeOptions);
    socket.binaryType = 'arraybuffer';
    socket.addEventListener('open', () => listener.onOpen());
    socket.addEventListener('message', ({ data }) => {
      if (typeof data === 'string') listener.onClose(new Error('a text frame arrived'));
      else listener.onFrame(new Uint8Array(data as ArrayBuffer));
    });
    for (const type of ['error', 'close'] as const)
      socket.addEventListener(type, () => listener.onClose(undefined));
  } catch (cause) {
    // Some browsers throw if the page's security policy forbids the address.
    queueMicrotask(() => listener.onClose(cause));
  }
  return {
    send: (frame) => socket?.send(frame),
    // `ws` would keep the process alive while it waits for a dead server to agree.
    close: () => (socket?.terminate ? socket.terminate() : socket?.close()),
  };
}
