import { Listeners } from '../../../src/client/async/listeners.js';
import { NoticeClient, type Notice } from '../../../src/client/rpc/notice-client.js';
import type { ListSource } from '../session/use-live-list.js';

export const noticeList: ListSource<Notice> = {
  load: async (client) => NoticeClient.of(client).list(),
  changed: 'noticesChanged',
  isShared: true,
};

/** A call makes the banner show all notices, and take the focus. */
export const noticeRequests = new Listeners<undefined>();
