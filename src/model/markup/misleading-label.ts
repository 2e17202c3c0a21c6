// Without a scheme or `www.`, only its ending tells a host from a file (README.md) or a name in code (console.log).
const hostEnding =
  /^(?:[a-z]{2}|com|org|net|edu|gov|mil|int|info|biz|app|dev|xyz|top|site|online|shop|store|cloud|tech|bank|blog|chat|live|team|example|test|internal|corp|xn--.+)$/;
const fileEnding =
  /^(?:md|js|ts|py|rs|go|rb|sh|cs|cc|hh|kt|hs|ex|ml|mk|tf|gz|xz|so|db|el|jl|pm|ps|vb|fs|on|of|ok)$/;
/** Letters that can stand in for Latin ones, as in `bank.cоm`. */
const lookAlikeEnding =
  /^(?:[\p{sc=Cyrl}\p{sc=Grek}]{2,3}$|(?=.*[a-z]).*[\p{sc=Cyrl}\p{sc=Grek}\p{sc=Armn}ıɑ-ʯᴀ-ᴫ])/u;

/** Whether the shown label of a link names a host or mailbox that `href` does not lead to. */
export function isMisleading(label: string, href: string): boolean {
  // An override shows the characters in another order.
  if (/[\u202d\u202e]/.test(label)) return true;
  const visible = label
    .replace(/[\p{DI}\p{Cf}\u2009\u200a\u2800]/gu, '')
    .normalize('NFKC')
    .toLowerCase()
    .replace(/(?<=[a-z\d])[。·٠۔܁܂ꓸ∙⋅](?=[a-z])/g, '.')
    .replace(/[⁄∕⧸\\]/g, '/')
    // Scripts without spaces, and signs, can stand right beside an address.
    .replace(
      /(?<=[a-z])(?=[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Hang}])|(?<=[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Hang}])(?=[a-z])/gu,
      ' ',
    );
  if (!/\.|:\/\//.test(visible)) return false;
  const target = new URL(href);
  // A scheme begins a new address, except in the path or query of another one.
  const words =
    visible
      .replace(/(?<!\S)([^\s.]*[/?#])(?=https?:)/g, '$1 ')
      .match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}.:@%+_-]*(?:\(\)|[/?#]\S*)?/gu) ?? [];
  return words.some((word) => namesAnother(word, target));
}

function namesAnother(word: string, target: URL): boolean {
  const [start = '', scheme, authority = ''] = /^(?:([^/]*:\/\/)|\p{L}+:(?!\d))?([^/?#]*)/u.exec(word) ?? [];
  const user = authority.slice(0, authority.lastIndexOf('@') + 1);
  const isMail = target.protocol === 'mailto:';
  if (user !== '' && (scheme !== undefined || (!isMail && isHost(user.slice(0, -1))))) return true;
  const [host = ''] = /^[^:]*[\p{L}\p{M}\p{N}]/u.exec(authority.slice(user.length)) ?? [];
  // Before a path, any ending is that of a host, except in `Node.js/Deno`. `list.at()` is code.
  const hasPath = word[start.length] === '/' && /[^.]\.(?![jt]s$|md$|net$)[a-z]{2,}$/.test(host);
  const isAddress = scheme !== undefined || hasPath || (isHost(host) && !/\.\w\w\(\)$/.test(authority));
  if (host === '' || !isAddress) return false;
  const mailbox = target.pathname.toLowerCase();
  if (isMail && user !== '') return encodeURI(user + host).toLowerCase() !== mailbox;
  if (!URL.canParse(`http://${host}`)) return true;
  const named = new URL(`http://${host}`).hostname.replace(/^www\.(?=.*\.)/, '');
  const real = isMail ? mailbox.slice(mailbox.indexOf('@') + 1) : target.hostname;
  return real !== named && !real.endsWith(`.${named}`);
}

function isHost(name: string): boolean {
  if (/^www\.|^\d{1,3}(?:\.\d{1,3}){3}$/.test(name)) return true;
  const dot = name.lastIndexOf('.');
  if (dot < 0 || /\.\.|^(?:asp|ado|vb)\.net$/.test(name)) return false;
  const ending = name
    .slice(dot + 1)
    .normalize('NFD')
    .replace(/\p{M}/gu, '');
  return (hostEnding.test(ending) && !fileEnding.test(ending)) || lookAlikeEnding.test(ending);
}
