import { expect, it } from 'vitest';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { operator, reasonOf } from '../testkit/domain/admin.js';
import { fakeMail, importPeople, person } from '../testkit/domain/invitations.js';
import { deliver } from '../testkit/domain/outbox.js';
import { start as startWithProvider } from '../testkit/domain/provider-nodes.js';
import { scimProvider } from '../testkit/domain/scim-provider.js';
import { password, startChat } from '../testkit/domain/test-chat.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

const off = { op: 'replace', path: 'active', value: false };
const on = { ...off, value: true };
const ended = 'EMAIL_INVITATION_ENDED';
const address = 'ann@example.org';
const ann = { username: 'ann' };

async function start() {
  const store = new MemoryStore();
  await raiseSchema(store);
  const { mail, options } = fakeMail();
  const { chat, join } = await startChat({ store, mail: options, isMyTurn: () => false });
  const invite = async () => {
    await chat.emailInvitations.invite(operator, { people: [person(address)] });
    await chat.invitationSender.round();
    const link = mail.linkTo(address);
    await chat.arrivals.look(link);
    return link;
  };
  const look = async (link: string) => reasonOf(chat.arrivals.look(link));
  return { ...scimProvider(chat), chat, join, mail, invite, look };
}

it("doesn't bring an invitation or an admin's link back when the provider reactivates an account", async () => {
  const { chat, addUser, patch, invite, look } = await start();
  const user = `/Users/${await addUser(address)}`;
  const [link, { code }] = [await invite(), await chat.resets.create(operator, 'ann')];
  await patch(user, off);
  await patch(user, on);
  expect([await look(link), await reasonOf(chat.resets.look(code))]).toEqual([ended, 'RESET_ENDED']);
  expect(await look(await invite())).toBe('none');
});

it("doesn't bring an emailed reset link back when an admin enables an account", async () => {
  const { chat, mail, invite } = await start();
  await chat.arrivals.accept({ code: await invite(), password, ...ann, displayName: '' }, '');
  await chat.resetRequests.request(address, '127.0.0.1');
  await deliver(chat, chat.resetRequests.timers);
  const code = /#\/reset\/(\S+)/.exec(mail.emails.at(-1)?.text ?? '')?.[1] ?? '';
  expect(await chat.resets.look(code)).toMatchObject(ann);
  await chat.administration.disable(operator, ann);
  await chat.administration.enable(operator, ann);
  expect(await reasonOf(chat.resets.look(code))).toBe('RESET_ENDED');
});

it.each(['PATCH', 'DELETE'])(
  'ends the invitation to a new account for someone who leaves with %s',
  async (method) => {
    const { chat, join, addUser, send, invite, look } = await start();
    await join('ann');
    await chat.scim.users.matching.choose(operator, address, 'ann');
    const user = `/Users/${await addUser(address)}`;
    const link = await invite();
    await send(method, user, { Operations: [off] });
    expect(await look(link)).toBe(ended);
  },
);

it('ends the invitation to a new account when an admin disables the account with that address', async () => {
  const { chat, invite, look } = await start();
  const link = await invite();
  await importPeople(chat, { ann: address });
  await chat.administration.disable(operator, ann);
  expect(await look(link)).toBe(ended);
});

it('leads an earlier invitation to the imported account that the provider adopts', async () => {
  const { chat, addUser, invite } = await start();
  const link = await invite();
  await importPeople(chat, { slacker: address });
  await addUser(address);
  expect(await chat.arrivals.look(link)).toMatchObject({ claims: true, username: 'slacker' });
});

it('ends an invitation when the provider removes its address', async () => {
  const { addUser, patch, invite, look } = await start();
  const user = `/Users/${await addUser('ann', { emails: [{ value: address }] })}`;
  const link = await invite();
  await patch(user, { op: 'remove', path: 'emails' });
  expect(await look(link)).toBe(ended);
});

it('keeps an account that an admin has disabled closed, although the provider had once deactivated it', async () => {
  const { chat, addUser, patch } = await start();
  const user = `/Users/${await addUser(address)}`;
  await patch(user, off);
  await chat.administration.enable(operator, ann);
  await chat.administration.disable(operator, ann);
  expect((await patch(user, on)).body.active).toBe(false);
});

it('ends the link for a first password when the provisioned person signs in', async () => {
  const { one, identity, enter } = await startWithProvider();
  const externalId = '00u7aaaabbbbccccdddd';
  identity.people[externalId] = { username: address };
  await scimProvider(one).addUser(address, { externalId });
  const { code } = await one.resets.create(operator, 'ann');
  await enter(externalId);
  expect(await reasonOf(one.resets.look(code))).toBe('RESET_ENDED');
});
