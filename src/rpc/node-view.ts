// What routes and transports may know about the node that serves them. `Cluster` in src/node is the full view.
import type { Http2Stream } from 'node:http2';
import type { Time } from '../chat/context/types.js';

export type NodeIdentity = { readonly clusterId: string; readonly nodeId: string };

export type SecretPair = {
  /** Nodes send it with their requests. */
  readonly secret: string;
  /** Permits all writes. Nodes never send it; they only prove that they know it. */
  readonly commitSecret: string;
};

/** What a request shows about the node that has sent it. */
export type PeerCaller = {
  readonly authorization: string | undefined;
  readonly sender: string | undefined;
  readonly processToken: string | undefined;
  /** The fingerprint of its key, if the cluster's authority has signed its certificate. */
  readonly peerKey: string | undefined;
};

/** Decides which callers are nodes of this cluster now. */
export interface PeerGate {
  /** Managed nodes use mutual TLS, and no pre-shared keys. */
  readonly managed: boolean;
  /** The pre-shared keys that can open a connection. */
  readonly pskSecrets: readonly string[];
  /** Returns the secrets that the caller uses; undefined if it is refused. */
  admit(caller: PeerCaller): SecretPair | undefined;
  /** Whether a caller that `admit` has accepted may read and write data: it has more than a copy of a node's folder. */
  mayUseData(caller: PeerCaller): Promise<boolean>;
  /** Ends the stream once its caller would be refused. `isFinite`: it may finish although its secret has been replaced. */
  track(stream: Http2Stream, caller: PeerCaller, isFinite: boolean): void;
}

/** `url`: the web address that a node has announced. `host`: that of its Raft address, which is known to lead to its machine. */
export type WebPort = { readonly url: string; readonly host: string };

export interface NodeView {
  readonly clock: {
    readonly now: () => Time;
    /** The time of the machine's own clock. */
    shown(): Time;
    /** Undefined while the date is in doubt. */
    confirmedNow(): Time | undefined;
    confirmDate(): void;
  };
  /** Undefined for a single server. */
  readonly identity?: NodeIdentity;
  /** Undefined for a single server. */
  readonly peerAccess?: PeerGate;
  /** Of the other members. Undefined for a single server. */
  readonly webPorts?: readonly WebPort[];
  status(): Promise<{ readonly nodeId: string; readonly nodes: readonly { readonly id: string }[] }>;
}
