import type { Command } from 'commander';
import { EncryptedNames } from '../../../client-node/encrypted-names.js';
import { encryptionAdvice, hasKeys, standingText } from '../../../client-node/encryption-text.js';
import { printable } from '../../../client/display-text/printable.js';
import type { EncryptedMember, PersonIdentity } from '../../../client/encryption/encryption.js';
import { isSameName } from '../../../client/rules/conversation-names.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { conversationOf, demandEncrypted } from '../../arguments/target.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { snakeCase } from '../../json/content-json.js';
import { table } from '../../output/lines.js';
import { act } from '../../session/command.js';
import { askYesOrNo, canAsk, confirm } from '../../session/confirmation.js';
import type { CliSession } from '../../session/session.js';
import { commandsOf, withKeys, type EncryptionUser } from './encryption-action.js';

type KeyOption = { readonly key?: string };

const whoHelp = "an encrypted channel such as '#breach', a username for a direct message, or id:ID";
const keyHelp = 'skip the question, and continue only if this is their key';

/** Adds the commands about other people's keys to `encryption`. */
export function addTrustCommands(parent: Command): void {
  const command = commandsOf(parent);

  command('verify', 'compare your safety number with someone, and mark them as verified', 'verify ben')
    .argument('<member>', "the person's username")
    .option('--safety-number <digits>', 'skip the question, and continue only if this is the safety number')
    .action(withKeys(verify));

  command('accept', "accept someone's new keys in all conversations, without verifying them", 'accept ben')
    .argument('<member>', "the person's username")
    .option('--key <key>', keyHelp)
    .action(
      withKeys<KeyOption>(async ({ session, encryption }, [username = ''], { key }) => {
        const person = await encryption.person(username);
        const name = printable(person.username);
        if (person.wasVerified) session.output.note(`${name}: ${encryptionAdvice.wasVerified}`);
        if (person.hasChanged || key !== undefined) await confirmKey(session, person, key);
        await encryption.accept(person);
        session.output.print(
          `Accepted the current keys of ${name}.`,
          personJson({ ...person, hasChanged: false }),
        );
      }),
    );

  command('members', 'show who can read your messages in an encrypted conversation', "members '#breach'")
    .argument('<who>', whoHelp)
    .action(withKeys(async (user, [who = '']) => printMembers(user, who)));

  command('confirm', 'let a new or changed member read your messages', "confirm '#breach' ben")
    .argument('<who>', whoHelp)
    .argument('<member>', "the member's username")
    .option('--key <key>', keyHelp)
    .action(
      withKeys<KeyOption>(async (user, [who = '', username = ''], { key }) => {
        const { id, member } = await findMember(user, who, username);
        if (!hasKeys(member)) {
          const hint = `To send without them: ${user.session.output.commandLine(`encryption exclude ${shellWord(who)} ${username}`)}`;
          const problem = member.standing === 'disabled' ? 'is disabled' : 'has no encryption keys';
          throw new CliError(exitStatus.refused, `${username} ${problem}.`, { hint });
        }
        user.session.output.note(`${printable(member.username)}: ${standingText(member)}`);
        await confirmKey(user.session, member, key);
        await user.encryption.confirm(id, member);
        printMember(user.session, (await findMember(user, `id:${id}`, username)).member);
      }),
    );

  command(
    'exclude',
    "send without a new or changed member, who can't read those messages",
    "exclude '#breach' ben",
  )
    .argument('<who>', whoHelp)
    .argument('<member>', "the member's username")
    .action(
      withKeys(async (user, [who = '', username = '']) => {
        const { id, member } = await findMember(user, who, username);
        if (member.standing === 'trusted') {
          const hint = `To remove them: ${user.session.output.commandLine(`channel remove ${shellWord(who)} ${username}`)}`;
          throw new CliError(
            exitStatus.refused,
            `${username} is a confirmed member, and can't be excluded.`,
            { hint },
          );
        }
        await user.encryption.exclude(id, member);
        printMember(user.session, { ...member, needsDecision: false });
      }),
    );

  command(
    'forget',
    "let an encrypted channel's name refer to another channel on this device",
    "forget '#breach'",
  )
    .argument('<channel>', "the name, such as '#breach'")
    .option('--yes', 'skip the confirmation')
    .action(
      act<{ yes?: boolean }>(async (session, [name = ''], { yes }) => {
        const names = EncryptedNames.of((await session.loggedIn()).client);
        const id = await names?.idOf(name);
        if (id === undefined)
          throw new CliError(exitStatus.refused, `This device knows no encrypted channel named ${name}.`);
        const effect = `Messages to ${name} will go to any channel that the server gives this name, even one that is not encrypted`;
        await confirm(session, { question: `${effect}. Continue?`, effect, yes });
        await names?.forget(name);
        session.output.print(`Forgot ${name}.`, { forgotten: name, conversation_id: id });
      }),
    );
}

async function verify(
  { session, encryption }: EncryptionUser,
  [username = '']: readonly string[],
  { safetyNumber }: { readonly safetyNumber?: string },
): Promise<void> {
  const { output } = session;
  const person = await encryption.person(username);
  const name = printable(person.username);
  if (safetyNumber === undefined) {
    output.print(person.safetyNumber, personJson(person));
    if (person.hasChanged) output.note(`The keys of ${name} have changed.`);
    if (person.wasVerified) output.note(encryptionAdvice.wasVerified);
    if (person.isVerified) return output.note(`You've already verified ${name}.`);
    output.note(`Compare this safety number with ${name}, in person or on a call outside Holdfast.`);
    if (!canAsk(session))
      return output.note(
        `Then run: ${output.commandLine(`encryption verify ${name} --safety-number 'THEIR NUMBER'`)}`,
      );
    if (!(await askYesOrNo(`Does ${name} see the same number?`)))
      throw new CliError(exitStatus.refused, 'Canceled. Nothing was changed.');
  } else if (safetyNumber.replace(/\s/g, '') !== person.safetyNumber.replace(/\s/g, '')) {
    const message = `The safety number doesn't match, so ${name} was not verified. Check it for typos. If it's correct, someone may be impersonating one of you. (SAFETY_NUMBER_WRONG)`;
    throw new CliError(exitStatus.refused, message, { reason: 'SAFETY_NUMBER_WRONG' });
  }
  await encryption.verify(person);
  output.print(`Verified ${name}.`, personJson({ ...person, isVerified: true, hasChanged: false }));
}

/** There is no --yes, because a server could swap the key between a script's two commands. */
async function confirmKey(
  session: CliSession,
  { username, key }: Pick<PersonIdentity, 'username' | 'key'>,
  given: string | undefined,
): Promise<void> {
  if (given === key) return;
  const name = printable(username);
  if (given !== undefined) {
    const message = `This is not the current key of ${name}. Nothing was changed. (KEY_DIFFERS)`;
    throw new CliError(exitStatus.refused, message, { reason: 'KEY_DIFFERS' });
  }
  const advice = encryptionAdvice.confirm;
  if (!canAsk(session))
    throw new CliError(exitStatus.usage, `${advice} To confirm ${name}, add: --key ${key}`, {
      details: { key },
    });
  if (!(await askYesOrNo(`${advice}\nConfirm ${name}, with the key ${printable(key)}?`)))
    throw new CliError(exitStatus.refused, 'Canceled. Nothing was changed.');
}

async function findMember({ client, encryption }: EncryptionUser, who: string, username: string) {
  const id = await conversationOf(client, demandEncrypted(who));
  const [member, other] = (await encryption.members(id)).filter((one) => isSameName(one.username, username));
  if (member && !other) return { id, member };
  const problem = member
    ? `The server lists several members named ${username}`
    : `${username} is not a member`;
  throw new CliError(exitStatus.refused, `${problem}. Nothing was changed.`);
}

async function printMembers({ session, client, encryption }: EncryptionUser, who: string): Promise<void> {
  const { output } = session;
  const members = await encryption.members(await conversationOf(client, demandEncrypted(who)));
  if (session.options.json) for (const one of members) printMember(session, one);
  else if (members.length === 0) output.note('You are the only member.');
  else output.print(table(members.map((one) => [printable(one.username), standingText(one)])), {});
  for (const member of members.filter(({ needsDecision }) => needsDecision)) {
    const name = shellWord(printable(member.username));
    const line = (verb: string) => output.commandLine(`encryption ${verb} ${shellWord(who)} ${name}`);
    if (hasKeys(member)) output.note(`To let ${name} read your messages: ${line('confirm')}`);
    output.note(`To send without ${name}: ${line('exclude')}`);
  }
}

function printMember({ output }: CliSession, member: EncryptedMember): void {
  const { accountId, username, key, standing, needsDecision, isRetired, isVerified, deviceCount } = member;
  output.print(`${printable(username)}: ${standingText(member)}`, {
    account_id: accountId,
    username,
    key,
    standing: snakeCase(standing),
    needs_decision: needsDecision,

    retired: isRetired,
    verified: isVerified,
    was_verified: member.wasVerified,
    device_count: deviceCount,
  });
}

function personJson({
  accountId,
  username,
  key,
  safetyNumber,
  hasChanged,
  isVerified,
  deviceCount,
}: PersonIdentity) {
  return {
    account_id: accountId,
    username,
    key,
    safety_number: safetyNumber,
    changed: hasChanged,
    verified: isVerified,
    device_count: deviceCount,
  };
}
