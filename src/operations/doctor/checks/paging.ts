import { CallbackOrigins, callbackPaths } from '../../../adapters/phones/callback-origins.js';
import { Ntfy } from '../../../adapters/phones/ntfy.js';
import type {
  NtfySettings,
  PushoverSettings,
  TwilioSettings,
} from '../../../adapters/phones/paging-settings.js';
import { Pushover } from '../../../adapters/phones/pushover.js';
import { Twilio } from '../../../adapters/phones/twilio.js';
import type { CheckContext } from '../check-context.js';
import { failure, ok, skipped, warning, type Finding } from '../finding.js';
import { Unavailable, attempt } from '../probes/attempt.js';

const manual = '(docs/admin/paging.md)';
/** Pushover's messages for the rest of the month. */
const lowQuota = 500;

/** Asks each provider about its credentials. Pages nobody. */
export async function checkPaging({ config, network }: CheckContext): Promise<Finding[]> {
  const { paging, url, webAddresses } = config;
  const { ntfy, pushover, twilio } = paging ?? {};
  if (!paging || !(ntfy ?? pushover ?? twilio))
    return [skipped('Not checked', 'the configuration file has no paging provider')];
  const origins = new CallbackOrigins(paging, () => ({ url, webServers: webAddresses }));
  const run = async (
    name: string,
    check: (signal: AbortSignal) => Promise<Finding[]>,
  ): Promise<Finding[]> => {
    const findings = await attempt(2 * network.timeout, check);
    return findings instanceof Unavailable ? [failing(name, findings.reason)] : findings;
  };
  const callbacks = (name: string, service: string, effect: string): Finding[] => {
    if (origins.forService(service).length > 0) return [];
    if (!paging.callbacks) return [ok(`Callbacks from ${name} are turned off. ${effect}`)];
    return [
      warning(
        'PAGING_NO_CALLBACKS',
        `No public address is configured for callbacks from ${name}. If it can't reach the nodes, pages still go out. ${effect}`,
        `Set "url" or "paging.callback_url" to a public address, or set "paging.callbacks" to false ${manual}.`,
      ),
    ];
  };
  const checks = [
    ntfy && run('ntfy', async (signal) => checkNtfy(ntfy, signal)),
    pushover &&
      run('Pushover', async (signal) => [
        ...(await checkPushover(pushover, signal)),
        ...callbacks('Pushover', pushover.url, 'Acknowledgments in Pushover take longer to arrive.'),
      ]),
    twilio &&
      run('Twilio', async (signal) => [
        ...(await checkTwilio(twilio, origins.forService(twilio.url), signal)),
        ...callbacks('Twilio', twilio.url, "People can't acknowledge with an SMS reply or a key."),
      ]),
  ];
  return (await Promise.all(checks.filter((check) => check !== undefined))).flat();
}

async function checkNtfy(settings: NtfySettings, signal: AbortSignal): Promise<Finding[]> {
  const result = await new Ntfy(settings).check(signal);
  if ('cause' in result) return [failing('ntfy', result.cause)];
  return [
    ok(`ntfy ${result.isAnonymous ? 'responds, and Holdfast uses no account' : 'accepts the credentials'}.`),
  ];
}

async function checkPushover(settings: PushoverSettings, signal: AbortSignal): Promise<Finding[]> {
  const result = await new Pushover(settings).check(signal);
  if ('cause' in result) return [failing('Pushover', result.cause)];
  const left = `Messages left this month: ${result.remaining}.`;
  if (result.remaining >= lowQuota) return [ok(`Pushover accepts the token. ${left}`)];
  const report = result.remaining > 0 ? warning : failure;
  return [
    report('PAGING_LIMITED', `Pushover's quota is running out. ${left}`, 'Buy more messages from Pushover.'),
  ];
}

async function checkTwilio(
  settings: TwilioSettings,
  origins: readonly string[],
  signal: AbortSignal,
): Promise<Finding[]> {
  const result = await new Twilio(settings, 'sms').check(signal);
  if ('cause' in result) return [failing('Twilio', result.cause)];
  const { isTrial, number } = result;
  // Calls can also come from a verified caller ID, which this list lacks.
  if (settings.sms && !number?.sms)
    return [failing('Twilio', 'the account can\'t send SMS from the number in "from"')];
  if (settings.voice && number?.voice === false)
    return [failing('Twilio', 'the number in "from" can\'t make calls')];
  const findings = [ok('Twilio accepts the credentials.')];
  if (isTrial) {
    findings.push(
      warning(
        'PAGING_LIMITED',
        'The Twilio account is a trial, which reaches only the numbers that you have verified with Twilio.',
        'Upgrade the account before people rely on it.',
      ),
    );
  }
  const webhooks = origins.map((origin) => origin + callbackPaths.sms);
  const [current = ''] = number?.smsUrl.split(/[?#]/, 1) ?? [];
  if (
    settings.sms &&
    webhooks[0] !== undefined &&
    !(URL.canParse(current) && webhooks.includes(new URL(current).href))
  ) {
    findings.push(
      warning(
        'PAGING_NO_CALLBACKS',
        "The Twilio number's webhook doesn't point at this workspace, so SMS replies may not arrive.",
        `In Twilio's console, set the number's webhook for incoming messages to ${webhooks[0]} ${manual}.`,
      ),
    );
  }
  return findings;
}

function failing(name: string, cause: string): Finding {
  return failure(
    'PAGING_FAILING',
    `${name} is not working: ${cause}.`,
    `Check the settings under "paging.${name.toLowerCase()}", and make sure this machine can connect to ${name} ${manual}.`,
  );
}
