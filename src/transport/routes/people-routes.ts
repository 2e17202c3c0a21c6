import { PeopleService } from '../../api/holdfast/v1/people_pb.js';
import { requireMember } from '../../chat/people/restrictions.js';
import { presences } from '../../wire/names.js';
import { patientSession, session } from '../../rpc/auth/policies.js';
import { decodeTime } from '../../rpc/codec/decode.js';
import { encodeProfile } from '../../rpc/codec/encode.js';
import { unary, type Route } from '../../rpc/route.js';

const { method } = PeopleService;

export const peopleRoutes: readonly Route[] = [
  unary(method.setProfile, 'change', session, async (call, request, caller) => {
    const { displayName, status, pictureFileId: picture, title, timeZone, defaultTimeZone } = request;
    const statusExpireTime = decodeTime(request.statusExpireTime);
    const change = { displayName, status, statusExpireTime, picture, title, timeZone, defaultTimeZone };
    return { profile: encodeProfile(await call.chat.profiles.set(caller, change)) };
  }),

  unary(
    method.getProfiles,
    'read',
    { ...session, bots: 'read', breakGlass: true, timed: true, onCallTokens: true },
    async (call, request, caller) => {
      const profiles = await call.chat.profiles.get(request.accountIds, caller);
      return { profiles: profiles.map(encodeProfile) };
    },
  ),

  unary(method.findPeople, 'long', { ...session, breakGlass: true }, async (call, request, caller) => {
    requireMember(caller);
    const find = async () => call.chat.profiles.find(request);
    const { items, nextPageToken } = await call.limits.list(caller.accountId, find);
    return { profiles: items.map(encodeProfile), nextPageToken };
  }),

  unary(
    method.signalPresence,
    'read',
    { ...patientSession, bots: 'write', uncounted: true, breakGlass: true, priority: 'signal' },
    (call, _, { caller }) => {
      call.chat.live.active(caller);
      return {};
    },
  ),

  unary(
    method.getPresence,
    'read',
    { ...patientSession, bots: 'read', breakGlass: true, priority: 'signal' },
    async (call, request, { caller }) => {
      if (request.active) call.chat.live.active(caller);
      const { states, reported } = await call.chat.live.watch(caller, request.accountIds);
      return { states: states.map((state) => presences.valueOf(state)), reported };
    },
  ),

  unary(method.getPrivacy, 'read', { ...session, breakGlass: true }, async (call, _, caller) => ({
    privacy: await call.chat.live.privacy(caller),
  })),

  unary(method.setPrivacy, 'change', session, async (call, request, caller) => {
    return { privacy: await call.chat.live.setPrivacy(caller, request) };
  }),

  unary(method.block, 'change', { ...session, breakGlass: true }, async (call, { username }, caller) => {
    await call.chat.blocks.block(caller, username);
    return {};
  }),

  unary(method.unblock, 'change', { ...session, breakGlass: true }, async (call, { username }, caller) => {
    await call.chat.blocks.unblock(caller, username);
    return {};
  }),

  unary(method.listBlocked, 'read', { ...session, breakGlass: true }, async (call, request, caller) => {
    const { items, nextPageToken } = await call.chat.blocks.list(caller, request);
    return { people: items, nextPageToken };
  }),
];
