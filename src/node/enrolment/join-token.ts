// A token is `holdfast1_` and, in base64url: its length (2 bytes), the pin, the secret, the nodes, and a checksum.
import { createHash } from 'node:crypto';
import { parseAddress } from '../../cluster/etcd-supervisor/peers.js';
import { JoinError } from './join-error.js';

export type JoinToken = {
  /** The fingerprint of the key of the cluster's authority, in hexadecimal. */
  readonly pin: string;
  readonly secret: Uint8Array;
  /** HOST:PORT of the peer ports. */
  readonly nodes: readonly string[];
};

export const secretBytes = 16;
const prefix = 'holdfast1_';
const pinStart = 2;
const secretStart = pinStart + 32;
const nodesStart = secretStart + secretBytes;
const checksumBytes = 4;

export function formatJoinToken({ pin, secret, nodes }: JoinToken): string {
  const body = Buffer.concat([
    Buffer.alloc(pinStart),
    Buffer.from(pin, 'hex'),
    secret,
    Buffer.from(nodes.join()),
  ]);
  body.writeUInt16BE(body.length + checksumBytes);
  return prefix + Buffer.concat([body, checksum(body)]).toString('base64url');
}

/** Ignores byte order marks and white space, also the line breaks that a terminal or an email adds. Throws JoinError. */
export function parseJoinToken(text: string): JoinToken {
  const word = text.replaceAll(/\s/g, '');
  if (word === '')
    throw new JoinError('the token is empty. To get one, run "holdfast node token" on a cluster node.');
  if (prefix.startsWith(word)) throw truncated();
  if (!word.startsWith(prefix)) {
    throw new JoinError(
      /^holdfast\d+_/.test(word)
        ? 'the token is from a newer version of Holdfast. Install that version on this machine.'
        : `this is not a join token (join tokens start with ${prefix}). To get one, run "holdfast node token" on a cluster node.`,
    );
  }
  const encoded = word.slice(prefix.length);
  if (!/^[\w-]+$/.test(encoded)) throw damaged();
  const bytes = Buffer.from(encoded, 'base64url');
  if (bytes.length < nodesStart || bytes.length < bytes.readUInt16BE()) throw truncated();
  const body = bytes.subarray(0, -checksumBytes);
  const nodes = body.subarray(nodesStart).toString().split(',');
  if (!checksum(body).equals(bytes.subarray(body.length)) || !nodes.every((node) => parseAddress(node)))
    throw damaged();
  return {
    pin: body.toString('hex', pinStart, secretStart),
    secret: body.subarray(secretStart, nodesStart),
    nodes,
  };
}

/** What the cluster stores. The secret is random, so a fast hash is enough. */
export function hashSecret(secret: Uint8Array): string {
  return createHash('sha256').update(secret).digest('hex');
}

/** The public name of a token, for lists and the audit log. */
export function tokenId(secret: Uint8Array): string {
  return hashSecret(secret).slice(0, 12);
}

function checksum(body: Uint8Array): Buffer {
  return createHash('sha256').update(body).digest().subarray(0, checksumBytes);
}

function truncated(): JoinError {
  return new JoinError('the token is incomplete. Copy the whole token and try again.');
}

function damaged(): JoinError {
  return new JoinError('the token has a wrong or extra character. Copy it again.');
}
