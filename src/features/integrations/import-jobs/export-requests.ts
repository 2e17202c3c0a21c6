import { importFilePrefix } from '../../../model/importing/import-job.js';
import { authenticate } from '../../../rpc/auth/authenticate.js';
import { actorOf, admin } from '../../../rpc/auth/policies.js';
import { http2StreamOf, timelyChunksOf } from '../../../rpc/http/request-stream.js';
import { filesPath } from '../../messaging/files/file-paths.js';
import { fileEndpoint, numberIn } from '../../messaging/files/file-requests.js';
import type { FileStore } from '../../messaging/files/file-store.js';
import type { ExportUploads } from './export-uploads.js';

type Services = { readonly files: FileStore; readonly exportUploads: ExportUploads };

const path = `${filesPath}${importFilePrefix}` as const;

/** `PUT /files/import/ID?offset=BYTES` continues the upload of a job's export, for people who may create the job. */
export const exportEndpoint = fileEndpoint<Services>(
  path,
  async ({ call }, { pathname, searchParams }, request) => {
    const upload = { id: pathname.slice(path.length), offset: numberIn(searchParams, 'offset') };
    await call.limits.windows.upload(http2StreamOf(request), timelyChunksOf(request), async (chunks) => {
      const actor = await actorOf(call, await authenticate(call, admin, 'current'));
      await call.chat.exportUploads.receive(actor, upload, chunks);
    });
    return {};
  },
);
