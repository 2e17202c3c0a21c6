import { status } from '@grpc/grpc-js';
import { WebSocket } from 'ws';
import { exchangePath, type Link, type LinkListener } from './channel.js';

/** `webAddress`: URL of the web port. */
export function openWebSocketLink(webAddress: string, { onFrame, onEnd }: LinkListener): Link {
  const socket = new WebSocket(new URL(exchangePath, webAddress), { perMessageDeflate: false });
  /** Undefined once the socket has opened. */
  let unsent: Uint8Array[] | undefined = [];
  const end = () => onEnd({ code: status.UNAVAILABLE, reason: unsent ? 'NOT_CONNECTED' : '' });
  socket.on('message', onFrame).on('error', end).on('close', end);
  socket.on('open', () => {
    for (const frame of unsent ?? []) socket.send(frame);
    unsent = undefined;
  });
  return {
    write: (frame) => (unsent ? unsent.push(frame) : socket.send(frame)),
    close: () => socket.terminate(),
  };
}
