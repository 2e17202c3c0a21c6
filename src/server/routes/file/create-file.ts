import { FileService } from '../../../api/holdfast/v1/file_pb.js';
import { decodeFileKind } from '../../../wire/content.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodeSeq } from '../../codec/decode.js';
import { encodeFile } from '../../codec/encode-files.js';
import { unary } from '../../rpc/route.js';

export const createFile = unary(FileService.method.createFile, 'change', async (call, request) => {
  const caller = await authenticate(call);
  const { name, clientFileId, keepDetails } = request;
  const kind = request.kind && (decodeFileKind(request.kind) ?? ({ type: 'ordinary' } as const));
  const file = { name, size: decodeSeq(request.size), clientFileId, keepDetails, kind };
  return { file: encodeFile(await call.chat.files.create(caller, file)) };
});
