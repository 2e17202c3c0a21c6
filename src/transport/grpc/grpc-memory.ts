import type { ServerHttp2Stream } from 'node:http2';
import { InputMeter } from '../exchange/input-meter.js';
import type { MemoryHold, RequestMemory } from '../../rpc/limits/request-memory.js';

const holds = new WeakMap<ServerHttp2Stream, MemoryHold>();
const meters = new WeakMap<ServerHttp2Stream, InputMeter>();

/** The memory of the call on a stream. */
export function holdOf(stream: ServerHttp2Stream): MemoryHold | undefined {
  return holds.get(stream);
}

/** Counts the memory of a request until it ends, because grpc-js buffers incomplete messages. */
export function countRequest(stream: ServerHttp2Stream, memory: RequestMemory): void {
  holds.set(stream, memory.begin(stream.session));
  stream.on('data', addData);
  stream.on('close', endHold);
}

/** For a stream of requests that has no end: counts each only until the handler removes it. Call it before data arrives. */
export function meterInput(stream: ServerHttp2Stream, memory: RequestMemory): InputMeter {
  const meter = new InputMeter(holdOf(stream) ?? memory.begin(undefined));
  meters.set(stream, meter);
  return meter;
}

// Shared functions instead of closures, because there are many streams, most of them idle.
function addData(this: ServerHttp2Stream, bytes: Buffer): void {
  const meter = meters.get(this);
  if (meter) meter.add(bytes.length);
  // After the answer, grpc-js discards the rest.
  else if (!this.headersSent) holdOf(this)?.add(bytes.length);
}

function endHold(this: ServerHttp2Stream): void {
  holdOf(this)?.end();
}

/** Counts the memory of a message that was decompressed. */
export function countDecompressed(stream: ServerHttp2Stream, message: Buffer, decompressed: Buffer): void {
  const meter = meters.get(stream);
  if (meter) meter.add(decompressed.length - message.length);
  else holdOf(stream)?.add(decompressed.length);
}
