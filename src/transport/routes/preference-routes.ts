import { PreferenceService } from '../../api/holdfast/v1/preference_pb.js';
import { layouts } from '../../wire/layouts.js';
import { session } from '../../rpc/auth/policies.js';
import { unary } from '../../rpc/route.js';
import type { Route } from '../../rpc/route.js';

const { method } = PreferenceService;

export const preferenceRoutes: readonly Route[] = [
  unary(method.getPreferences, 'read', { ...session, breakGlass: true }, async (call, _, caller) => {
    const { layout } = await call.chat.preferences.get(caller);
    return layout ? { layout: layouts.valueOf(layout) } : {};
  }),

  unary(method.setLayout, 'change', { ...session, breakGlass: true }, async (call, request, caller) => {
    await call.chat.preferences.setLayout(caller, layouts.nameOf(request.layout));
    return {};
  }),
];
