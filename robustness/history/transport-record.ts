/** `exchange`: StreamService.Exchange over gRPC. `unary`: a gRPC request for each call. */
export const transports = ['exchange', 'websocket', 'unary'] as const;
export type Transport = (typeof transports)[number];

/** What a transport has carried. Calls without a token are not counted, because they are always unary. */
export type Traffic = {
  /** Successful ones. */
  calls: number;
  events: number;
  /** Calls and streams whose connection broke, or whose node was unavailable. */
  interrupted: number;
};

/** Written when a process closes its connections to a node. */
export type TrafficRecord = Readonly<Traffic> & {
  readonly type: 'traffic';
  readonly at: number;
  readonly node: number;
  readonly transport: Transport;
};
