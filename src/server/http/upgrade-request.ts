import { IncomingMessage } from 'node:http';

const exchangePath = '/holdfast.v1.StreamService/Exchange';

/**
 * A request that counts as an upgrade only if it asks for the exchange's WebSocket. Node.js would pass all others to the
 * listener for upgrades too, such as the ordinary requests with which Java and curl offer `h2c`.
 */
export class UpgradeRequest extends IncomingMessage {
  declare private offersUpgrade: boolean | null;

  get upgrade(): boolean {
    if (!this.offersUpgrade) return false;
    if (this.method === 'CONNECT') return true;
    return this.url?.split('?', 1)[0] === exchangePath && this.headers.upgrade?.toLowerCase() === 'websocket';
  }

  set upgrade(offered: boolean | null) {
    this.offersUpgrade = offered;
  }
}
