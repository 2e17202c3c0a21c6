// Opens subscriptions, each on its own connection. It receives { address, tokens, live, transport } over the
// channel of node:child_process, and opens a subscription for each token. With `live`, the accounts appear online. It
// answers { open, bytes }: the number of open subscriptions and the bytes that they have received. It exits
// with status 1 as soon as one of them is closed. Its own CPU time is not measured.
import { connect } from 'node:http2';
import { WebSocket } from 'ws';

/** Number of subscriptions that are opened in parallel. */
const atOnce = 32;
const method = 'holdfast.v1.MessageService/Subscribe';
const exchangePath = '/holdfast.v1.StreamService/Exchange';
/** A SubscribeRequest with the kinds 1 and 2, direct conversations and groups. */
const request = Buffer.from([0x1a, 2, 1, 2]);
/** The same with `live`. */
const liveRequest = Buffer.from([0x1a, 2, 1, 2, 0x28, 1]);
let open = 0;
let bytes = 0;

process.on(
  'message',
  (
    /** @type {{ address: string, tokens: string[], live?: boolean, transport?: string }} */ {
      address,
      tokens,
      live,
      transport = 'stream',
    },
  ) => {
    openAll(address, tokens, live ? liveRequest : request, transport).then(
      () => process.send?.({ open, bytes }),
      fail,
    );
  },
);
// Keeps the program running while it waits for messages.
process.channel?.ref();
process.once('SIGTERM', () => process.exit(0));
process.stdout.write('ready\n');

/**
 * @param {string} address
 * @param {readonly string[]} tokens
 * @param {Buffer} wanted
 * @param {string} transport
 */
async function openAll(address, tokens, wanted, transport) {
  const left = tokens.values();
  const worker = async () => {
    for (const token of left) {
      if (transport === 'websocket') await subscribeOverWebSocket(address, token, wanted);
      else await subscribe(address, token, wanted, transport === 'exchange');
      open += 1;
    }
  };
  await Promise.all(Array.from({ length: atOnce }, worker));
}

/**
 * Resolves with the first message; it is idle then. Whatever ends it, then or later, ends this program.
 * @param {string} address
 * @param {string} token
 * @param {Buffer} wanted
 * @param {boolean} inExchange
 * @returns {Promise<void>}
 */
function subscribe(address, token, wanted, inExchange) {
  return new Promise((resolve) => {
    const session = connect(`http://${address}`);
    session.on('error', fail);
    const stream = session.request({
      ':method': 'POST',
      ':path': inExchange ? exchangePath : `/${method}`,
      'content-type': 'application/grpc+proto',
      te: 'trailers',
      authorization: `Bearer ${token}`,
    });
    let status = 'ended';
    stream.on('data', (chunk) => {
      bytes += chunk.length;
      resolve();
    });
    stream.on('trailers', (trailers) => {
      status = `ended: grpc-status ${trailers['grpc-status']} ${trailers['grpc-message'] ?? ''}`;
    });
    stream.on('response', (headers) => {
      if (headers['grpc-status'] !== undefined) fail(new Error(`refused: ${headers['grpc-message']}`));
    });
    stream.on('error', fail);
    stream.on('close', () => fail(new Error(`a subscription has ${status}`)));
    const message = inExchange ? Buffer.concat([field(2, method), field(3, wanted)]) : wanted;
    // After a half-close, an exchange ends with its subscription.
    stream.end(Buffer.concat([Buffer.of(0, 0, 0, 0, message.length), message]));
  });
}

/**
 * Like `subscribe`.
 * @param {string} address
 * @param {string} token
 * @param {Buffer} wanted
 * @returns {Promise<void>}
 */
function subscribeOverWebSocket(address, token, wanted) {
  return new Promise((resolve) => {
    const socket = new WebSocket(`ws://${address}${exchangePath}`, { perMessageDeflate: false });
    socket.on('open', () =>
      socket.send(Buffer.concat([field(2, method), field(3, wanted), field(7, `Bearer ${token}`)])),
    );
    socket.on('message', (/** @type {Buffer} */ frame) => {
      // The last field of an event is `more`.
      if (frame.readUInt16BE(frame.length - 2) !== 0x20_01) fail(new Error(`refused: ${frame.toString()}`));
      bytes += frame.length;
      resolve();
    });
    socket.on('error', fail);
    socket.on('close', () => fail(new Error('a subscription has ended')));
  });
}

/**
 * A field of an ExchangeRequest, with fewer than 128 bytes.
 * @param {number} number
 * @param {string | Buffer} value
 */
function field(number, value) {
  return Buffer.concat([Buffer.of(number * 8 + 2, value.length), Buffer.from(value)]);
}

/** @param {Error} error */
function fail(error) {
  process.stderr.write(`subscribers: ${error.message}\n`);
  process.exit(1);
}
