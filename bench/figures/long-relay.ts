import type { Figure } from '../figure.js';
import { relayPath } from '../testbed/delayed-path.js';
import { measureOver, roundTrip } from './long-link.js';

export const longRelay: Figure = {
  id: 'long-relay',
  title: 'A file of 50 MB through a relay with a round trip of 80 ms',
  about: 'as long-link, but without the slow start and the window of TCP',
  measure: async (_, options) => measureOver(await relayPath(roundTrip), options),
};
