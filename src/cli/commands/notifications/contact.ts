import { Argument, Option, type Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { deliveryText } from '../../../client/display-text/timeline-text.js';
import { ambiguityError } from '../../../client/input/typed-duration.js';
import {
  ContactClient,
  contactAddress,
  contactKinds,
  type ContactKind,
  type ContactMethod,
  type ContactState,
  type Contacts,
  type ProviderState,
} from '../../../client/rpc/contact-client.js';
import { seconds, secondsText } from '../../arguments/duration.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { snakeCase } from '../../json/content-json.js';
import { iso } from '../../json/iso-time.js';
import { localTime, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import type { CliSession } from '../../session/session.js';

const methodHelp = "the method's kind, or its ID or address if you have several of that kind";

const states: Readonly<Record<ContactState, string>> = {
  ready: 'ready',
  unverified: 'not verified, so it pages no one',
  broken: 'rejected by the provider',
  stopped: 'stopped; reply START to resume',
  unavailable: "the provider isn't configured",
};

const providerProblems: Readonly<Partial<Record<ProviderState, string>>> = {
  failing: 'not working: the provider is failing; tell an admin',
  rejected: "not working: the provider rejects the workspace's account; tell an admin",
  limited: "not working: the workspace's daily limit is used up; tell an admin",
};

export function addContactCommands(program: Command): void {
  const contact = program.command('contact').description('get paged by ntfy, Pushover, SMS or a phone call');
  const command = (name: string, description: string, ...lines: readonly string[]) =>
    contact
      .command(name, { isDefault: name === 'list' })
      .description(description)
      .addHelpText('after', examples(...lines.map((line) => `holdfast contact ${line}`)));

  command('list', 'list your contact methods in the order in which they page you', 'list').action(
    act(async (session) => printMethods(session, await (await clientOf(session)).get())),
  );

  command('add', 'add a contact method, and send it a code', 'add ntfy', 'add voice +15550100123 --after 2m')
    .addArgument(new Argument('<kind>', 'how to page you').choices(contactKinds))
    .argument('[address...]', 'your phone number with its country code, or your Pushover user key')
    .option('--after <delay>', 'how long to wait before using this method (default: 0s)', seconds)
    .action(
      act<{ readonly after?: number }>(async (session, [kind, ...words], { after }) => {
        const wish = { kind: kind as ContactKind, address: words.join(''), delaySeconds: after };
        const { id, contacts } = await (await clientOf(session)).add(wish);
        const method = await methodIn(contacts, id);
        const subscribe = `In the ntfy app, subscribe to the topic ${method.address} on ${contacts.ntfyUrl}. Keep the topic secret.`;
        const lines = [
          ...(method.kind === 'ntfy' ? [printable(subscribe)] : []),
          method.state === 'unverified'
            ? `A code is on its way. Enter it with: ${session.output.commandLine(`contact verify ${id} CODE`)}`
            : 'You already have this contact method.',
        ];
        session.output.print(lines.join('\n'), methodJson(method));
      }),
    );

  command('verify', "enter a method's code, or request a new one", 'verify sms 123456', 'verify sms')
    .argument('<method>', methodHelp)
    .argument('[code]', 'the code that you received; leave it out to get a new one')
    .action(
      act(async (session, [name = '', code = '']) => {
        const client = await clientOf(session);
        const before = await methodIn(await client.get(), name);
        if (code === '') await client.sendCode(before.id);
        const method = code === '' ? before : await methodIn(await client.verify(before.id, code), before.id);
        const line = method.state === 'unverified' ? 'A new code is on its way.' : 'This method is verified.';
        session.output.print(line, methodJson(method));
      }),
    );

  command('order', 'set how long each method waits before it pages you', 'order ntfy=0s voice=2m')
    .argument('<delays...>', 'METHOD=DELAY for each method to change')
    .action(
      act(async (session, pairs) => {
        const client = await clientOf(session);
        const contacts = await client.get();
        const delays = await Promise.all(
          pairs.map(async (pair) => {
            const [name = '', delay = ''] = pair.split('=');
            return { delaySeconds: delayOf(delay), id: (await methodIn(contacts, name)).id };
          }),
        );
        printMethods(session, await client.update({ delays }));
      }),
    );

  command('test', 'send a test to a contact method', 'test voice')
    .argument('<method>', methodHelp)
    .action(
      act(async (session, [name = '']) => {
        const client = await clientOf(session);
        const { id } = await methodIn(await client.get(), name);
        const method = await methodIn(await client.test(id), id);
        const { result = 'givenUp' } = method.lastTest ?? {};
        if (result !== 'accepted' && result !== 'delivered')
          throw new CliError(
            exitStatus.refused,
            `The test failed (${deliveryText({ method: method.kind, result })}).`,
          );
        const line = `The test is on its way. To see whether it arrived, run: ${session.output.commandLine('contact')}`;
        session.output.print(line, methodJson(method));
      }),
    );

  command('remove', 'remove a contact method', 'remove sms')
    .argument('<method>', methodHelp)
    .action(
      act(async (session, [name = '']) => {
        const client = await clientOf(session);
        const { id } = await methodIn(await client.get(), name);
        await client.remove(id);
        session.output.print('Removed the contact method.', { removed: id });
      }),
    );

  command('settings', 'show or change what your pages say', 'settings --no-text --language de')
    .option('--text', 'include message text and names, if the workspace allows it')
    .option('--no-text', 'never send message text or names to a provider')
    .addOption(new Option('--language <language>', 'the language of texts and calls').choices(['en', 'de']))
    .action(
      act<{ readonly text?: boolean; readonly language?: string }>(async (session, _, { text, language }) => {
        const client = await clientOf(session);
        const isChange = (text ?? language) !== undefined;
        const now = await (isChange ? client.update({ withText: text, language }) : client.get());
        const sent = now.textAllowed ? 'included' : "left out, because the workspace doesn't allow it";
        session.output.print(
          `Message text: ${now.withText ? sent : 'left out'}\nLanguage: ${printable(now.language)}`,
          {
            with_text: now.withText,
            text_allowed: now.textAllowed,
            language: now.language,
          },
        );
      }),
    );
}

async function clientOf(session: CliSession): Promise<ContactClient> {
  return ContactClient.of((await session.loggedIn()).client);
}

function delayOf(text: string): number {
  try {
    return seconds(text);
  } catch (cause) {
    throw new CliError(
      exitStatus.usage,
      ambiguityError(text) ?? 'Write each delay as METHOD=DELAY, such as voice=2m.',
      { cause },
    );
  }
}

async function methodIn({ methods }: Contacts, name: string): Promise<ContactMethod> {
  const { phoneNumberOf } = await import('../../../features/paging/contact-methods/phone-number.js');
  // Earlier versions stored a number with its national prefix.
  const names = [name, contactAddress('sms', name), phoneNumberOf(name)];
  const [method, ...others] = methods.filter((one) =>
    [one.id, one.kind, one.address].some((key) => names.includes(key)),
  );
  if (method && others.length === 0) return method;
  const problem = method ? 'Several of your contact methods match' : 'None of your contact methods matches';
  throw new CliError(
    exitStatus.refused,
    `${problem} ${printable(name)}. Run "holdfast contact" to see their IDs.`,
  );
}

function printMethods({ output, options }: CliSession, { methods, kinds }: Contacts): void {
  const rows = methods.map(({ id, kind, address, delaySeconds, state, providerState, lastTest: test }) => [
    printable(id),
    delaySeconds === 0 ? 'immediately' : `after ${secondsText(delaySeconds)}`,
    kind,
    printable(address),
    (state === 'ready' ? providerProblems[providerState] : undefined) ?? states[state],
    test
      ? `tested ${localTime(test.time)}, ${test.acknowledged ? 'acknowledged' : deliveryText({ method: kind, result: test.result })}`
      : '',
  ]);
  if (options.json) for (const one of methods) output.print('', methodJson(one));
  else if (rows.length > 0) output.print(table(rows), {});
  else if (kinds.length > 0) output.note(`You have no contact methods. You can add: ${kinds.join(', ')}.`);
  else output.note("Contact methods aren't set up on this server. Ask an owner to set up a provider.");
}

function methodJson({
  id,
  kind,
  address,
  delaySeconds,
  state,
  providerState,
  lastTest: test,
}: ContactMethod) {
  return {
    id,
    kind,
    address,
    delay_seconds: delaySeconds,
    state,
    provider_state: snakeCase(providerState),
    last_test: test
      ? { time: iso(test.time), result: snakeCase(test.result), acknowledged: test.acknowledged }
      : null,
  };
}
