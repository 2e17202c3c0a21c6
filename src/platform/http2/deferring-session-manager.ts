import type { ClientHttp2Stream } from 'node:http2';
import { Http2SessionManager } from '@connectrpc/connect-node';
import { afterReceiving } from './after-receiving.js';

/** Connect resets a stream as soon as its response is an error, and callers abort as soon as they have a response. */
export class DeferringSessionManager extends Http2SessionManager {
  override abort(reason?: Error): void {
    afterReceiving(() => super.abort(reason));
  }

  override async request(...request: Parameters<Http2SessionManager['request']>): Promise<ClientHttp2Stream> {
    const stream = await super.request(...request);
    const [close, destroy] = [stream.close.bind(stream), stream.destroy.bind(stream)];
    stream.close = (code, callback) => afterReceiving(() => close(code, callback));
    stream.destroy = (error) => {
      // Node.js itself destroys a stream once it or its session has ended, which resets nothing.
      if (stream.closed || stream.session?.destroyed !== false) return destroy(error);
      afterReceiving(() => destroy(error));
      return stream;
    };
    return stream;
  }
}
