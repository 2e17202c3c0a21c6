/**
 * For resetting an HTTP/2 stream or destroying its session. Node.js runs listeners and promise continuations while nghttp2
 * is still parsing the input. A reset at that point frees memory that the parser goes on to use, which can crash the
 * process later (https://github.com/nodejs/node/issues/64113). Node.js itself postpones only a reset with the code
 * CANCEL, which is what grpc-js sends.
 */
export function afterReceiving(reset: () => void): void {
  setImmediate(reset);
}
