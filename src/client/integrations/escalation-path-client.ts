import { UrgentService } from '../../api/holdfast/v1/urgent_pb.js';
import type { PagingOverview } from '../../model/content/escalation-paths.js';
import { decodePagingOverview } from '../../wire/escalation-paths.js';
import { ServiceClient } from '../rpc/service-client.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';

export type {
  EscalationPath,
  PagingOverview,
  PathPerson,
  PathSource,
  PathStage,
  SourceProblem,
} from '../../model/content/escalation-paths.js';

/** Who an alert would page now, in each of the user's channels. No event reports changes. */
export class EscalationPathClient extends ServiceClient {
  static of(client: ExtensibleClient): EscalationPathClient {
    return client.extend((failover) => new EscalationPathClient(failover));
  }

  async list(options: RequestOptions = {}): Promise<PagingOverview> {
    return decodePagingOverview(await this.repeat(UrgentService.method.listEscalationPaths, {}, options));
  }
}
