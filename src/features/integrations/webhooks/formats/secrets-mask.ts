// Hides what looks like a secret in a request that Holdfast shows without knowing its format. It errs toward hiding too much.

const mask = '•••';
const secretWords =
  'token|secret|passw|pwd|credential|auth|signature|cookie|session|private|(?<![a-z])key|key(?![a-z])';
const secretName = new RegExp(secretWords, 'i');
/** `name: value` and `name=value`, with any quotes. A quoted value can lack its end. */
const secretField = new RegExp(
  String.raw`((?:${secretWords})[\w.-]{0,30}\\?["']?\s{0,20}[:=>]\s{0,20})(?:\\?"(?:\\.|[^"\\\n])*"?|'[^'\n]*'?|[[{][^\]}]*|(?:(?:bearer|basic) )?[^\s&,;<"]+)`,
  'gi',
);

export function withoutSecrets(text: string): string {
  return text
    .replace(/-----BEGIN [^]*?(?:-----END [A-Z ]{1,40}-----|$)/g, mask)
    .replace(secretField, `$1${mask}`)
    .replace(/\b(bearer|basic|geniekey) [\w+/=.~-]{8,}/gi, `$1 ${mask}`)
    .replace(/(?<=:\/\/)[^\s/@]{1,300}(?=@)/g, mask)
    .replace(/[\w+-]{20,}/g, (word) => (looksRandom(word) ? mask : word));
}

export function valueWithoutSecrets(name: string, value: string): string {
  return secretName.test(name) ? mask : withoutSecrets(value);
}

/** Names of hosts and checks are short words with separators between them. */
function looksRandom(word: string): boolean {
  const isMixed = /[a-z]/.test(word) && /[A-Z]/.test(word);
  return /\d/.test(word) && (isMixed || /[a-z\d]{16}/i.test(word) || /^[\da-f-]+$/i.test(word));
}
