/**
 * Flags for the Node.js process of a node, in MiB. The default nursery of 1 MiB is too small for many
 * concurrent calls: their objects would outlive it and be copied repeatedly
 * (docs/development/design/requests.md#the-cpu-cost-of-a-send).
 */
export const nodeFlags = ['--min-semi-space-size=16', '--max-semi-space-size=32'] as const;
