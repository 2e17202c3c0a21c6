import type { ClientRequest } from 'node:http';

/** Calls `fail` if the answer has the status 101. Node.js reports neither an answer nor an error then, and the caller would wait for ever. */
export function onSwitchedProtocol(request: ClientRequest, fail: (error: Error) => void): void {
  request.on('upgrade', (_, socket) => {
    socket.destroy();
    fail(new Error('the remote server switched to another protocol'));
  });
}
