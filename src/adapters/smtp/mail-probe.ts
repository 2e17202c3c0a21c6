import type { Destination } from '../outbound-http/dial.js';
import type { Probe } from '../outbound-http/probes.js';

/** SMTP's counterparts of status 429: a delay by policy (RFC 3463), and the limits on connections of Exchange Online and Exim. */
export const rateLimited = /^(4\d\d[ -]4\.7\.|432[ -]4\.3\.2\b|421[ -]Too many\b)/;

/** Gets as far as the greetings and TLS. It doesn't sign in. */
export function mailProbe({ host, port }: Destination, mail: NonNullable<Destination['mail']>): Probe {
  return async (socket, signal) => {
    const { Sending } = await import('./sending.js');
    const settings = { ...mail, host, port, user: undefined, password: undefined };
    const sending = new Sending(settings, undefined, async () => Promise.resolve(), socket);
    const stop = (): void => sending.stop();
    try {
      signal.throwIfAborted();
      signal.addEventListener('abort', stop);
      const { result, answer } = await sending.verify();
      if (result === 'accepted') return 'served';
      return rateLimited.test(answer) ? 'limited' : 'failed';
    } finally {
      socket.destroy();
    }
  };
}
