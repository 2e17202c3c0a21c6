import { PreferenceService } from '../../../api/holdfast/v1/preference_pb.js';
import { layouts } from '../../../wire/layouts.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const setLayout = unary(PreferenceService.method.setLayout, 'change', async (call, request) => {
  const caller = await authenticate(call);
  await call.chat.preferences.setLayout(caller, layouts.nameOf(request.layout));
  return {};
});
