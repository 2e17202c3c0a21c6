import { IncomingMessage } from 'node:http';
import { socketPath } from '../slack/socket-mode/paths.js';

const exchangePath = '/holdfast.v1.StreamService/Exchange';

/**
 * A request that counts as an upgrade only if it asks for one of the WebSockets. Node.js would pass all others to the
 * listener for upgrades too, such as the ordinary requests with which Java and curl offer `h2c`.
 */
export class UpgradeRequest extends IncomingMessage {
  declare private offersUpgrade: boolean | null;

  get upgrade(): boolean {
    if (!this.offersUpgrade) return false;
    if (this.method === 'CONNECT') return true;
    const path = this.url?.split('?', 1)[0];
    return (
      (path === exchangePath || path === socketPath) && this.headers.upgrade?.toLowerCase() === 'websocket'
    );
  }

  set upgrade(offered: boolean | null) {
    this.offersUpgrade = offered;
  }
}
