/** The gRPC metadata by which requests between nodes name their recipient and sender, and responses their sender. */
export const peerHeaders = {
  cluster: 'holdfast-cluster',
  node: 'holdfast-node',
  sender: 'holdfast-sender',
  processToken: 'holdfast-process-token',
} as const;
