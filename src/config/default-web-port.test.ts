import { expect, it } from 'vitest';
import { ConfigFile } from './config-file.js';
import { parseConfig } from './config.js';

const together = { a: 'localhost:9888', b: 'localhost:9889' };
const moved = { CHAT_PORT: '8890' };

it.each([
  ['moves along with CHAT_PORT', {}, moved, 8_082],
  ['moves by the distance from "port"', { port: 7_000 }, { CHAT_PORT: '7001' }, 8_081],
  ['moves on a named host', { peers: { a: 'One.example:1', b: 'one.example:2' } }, moved, 8_082],
  ['moves for any loopback address', { peers: { a: '127.0.0.1:1', b: '[::1]:2' } }, moved, 8_082],
  ['is any free one if CHAT_PORT is', {}, { CHAT_PORT: '0' }, 0],
  ['stays without CHAT_PORT', { port: 7_000 }, {}, 8_080],
  ['stays if the file sets it', { web_port: 8_080 }, moved, 8_080],
  ['follows WEB_PORT', {}, { ...moved, WEB_PORT: '81' }, 81],
  ['stays if only other nodes share a host', { peers: { a: 'x:1', b: 'y:1', c: 'x:2' } }, moved, 8_080],
  ['stays if it would need privileges', {}, { CHAT_PORT: '1000' }, 8_080],
])('the web port %s', (_, settings, env, expected) => {
  const text = JSON.stringify({ distributed_mode: true, peers: together, ...settings });
  expect(parseConfig(ConfigFile.parse('config.json', text), env, 'b').webPort).toBe(expected);
});

it('the web port of a single server stays', () => {
  expect(parseConfig(ConfigFile.read(undefined), moved).webPort).toBe(8_080);
});
