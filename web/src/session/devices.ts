import type { Session } from '../../../src/client/types.js';
import type { ListSource } from './use-live-list.js';

/** The user's sessions on all devices. */
export const devices: ListSource<Session> = {
  load: async (client, signal) => client.listSessions({ signal }),
  changed: 'devicesChanged',
};
