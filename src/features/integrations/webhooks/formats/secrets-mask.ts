// Hides what looks like a secret in a request that Holdfast shows without knowing its format. It errs toward hiding too much.

const mask = '•••';
const secretWords =
  'token|secret|passw|passphrase|pass(?![a-z])|pwd|credential|auth(?!or(?!iz))|signature|cookie|session|private|(?<![a-z])key|key(?![a-z])';
const secretName = new RegExp(secretWords, 'i');
const name = String.raw`(?:${secretWords})[\w.-]{0,30}`;
/** `name: value`, `name=value` and `--name value`. A quoted value can lack its end, and any other runs to the end of its line or field. */
const secretField = new RegExp(
  String.raw`(${name}\\?["']?\s{0,20}[:=>]{1,2}\s{0,20}|--[\w-]{0,30}${name} )(?:\\?"(?:\\.|[^"\\\n])*"?|'[^'\n]*'?|[[{][^\]}]*|[^\n&<"]+)`,
  'gi',
);

export function withoutSecrets(text: string): string {
  // A form's field has its JSON percent-encoded.
  const decoded = text.includes('%22')
    ? text.replace(/%([2-7][\da-f])/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))
    : text;
  return decoded
    .replace(/-----BEGIN [^]*?(?:-----END [A-Z ]{1,40}-----|$)/g, mask)
    .replace(secretField, `$1${mask}`)
    .replace(/\b(bearer|basic|geniekey) [\w+/=.~-]{8,}/gi, `$1 ${mask}`)
    .replace(/(?<=:\/\/)[^\s/@]{1,300}(?=@)/g, mask)
    .replace(/(?<![\w+/.:])[A-Za-z\d+][A-Za-z\d+/]{39,}|[\w+-]{20,}/g, (word) =>
      looksRandom(word) ? mask : word,
    );
}

export function valueWithoutSecrets(name: string, value: string): string {
  return secretName.test(name) ? mask : withoutSecrets(value);
}

/** Names of hosts and checks are short words with separators between them. */
function looksRandom(word: string): boolean {
  const isMixed = /[a-z]/.test(word) && /[A-Z]/.test(word);
  return /\d/.test(word) && (isMixed || /[a-z\d]{16}/i.test(word) || /^[\da-f-]+$/i.test(word));
}
