import { join } from 'node:path';

type Place = { readonly serverData: string; readonly cluster?: { readonly nodeId: string } | undefined };

/** This server's data folder. The nodes of a cluster may share `server_data`, so each has its own folder in it. */
export function ownFolder({ serverData, cluster }: Place): string {
  return join(serverData, cluster?.nodeId ?? '');
}
