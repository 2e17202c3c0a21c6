import { PreviewService } from '../../api/holdfast/v1/preview_pb.js';
import type { LinkPreview } from '../../model/link-preview.js';
import { pick } from '../codec/pick.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from './service-client.js';

export type { LinkPreview } from '../../model/link-preview.js';

/** Milliseconds for one attempt. The server waits for the site, and must not count as failed because that is slow. */
const deadline = 15_000;

const rpc = PreviewService.method;

/** The API's method for previews of links. It throws the same errors as the methods of `ChatClient`. */
export class PreviewClient extends ServiceClient {
  static of(client: ExtensibleClient): PreviewClient {
    return client.extend((failover) => new PreviewClient(failover));
  }

  /** Undefined if the link has no preview. Throws LINK_PREVIEWS_OFF. */
  async get(
    request: { readonly conversationId: string; readonly url: string },
    options: RequestOptions = {},
  ): Promise<LinkPreview | undefined> {
    const { preview } = await this.repeat(rpc.getLinkPreview, request, { ...options, deadline });
    return preview && pick(preview, 'title', 'description', 'siteName', 'picture');
  }
}
