/** The links between the nodes of a cluster. Each method affects one direction, by the numbers of two nodes. */
export interface Network {
  open(): Promise<void>;
  block(from: number, to: number): Promise<void> | void;
  /** Undoes one `block`. */
  unblock(from: number, to: number): Promise<void> | void;
  /** Holds back what the programs send each other, while Raft passes. */
  hold(from: number, to: number): Promise<void> | void;
  /** Ends a `hold`. What was held back arrives late, on the connections that are still open. */
  release(from: number, to: number): Promise<void> | void;
  /** `delay`: additional milliseconds; 0: none. */
  slow(from: number, to: number, delay: number): Promise<void> | void;
  /** Number of chunks or packets that were blocked or delayed. */
  held(from: number, to: number): Promise<number> | number;
  close(): Promise<void> | void;
}

/** A direction between two nodes. */
export type Way = readonly [from: number, to: number];

/** Both directions between the node and each of the others in a cluster of `size`. */
export function waysOf(node: number, size: number): Way[] {
  const others = Array.from({ length: size }, (_, other) => other).filter((other) => other !== node);
  return others.flatMap((other): Way[] => [
    [node, other],
    [other, node],
  ]);
}
