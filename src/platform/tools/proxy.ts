import type { Response } from 'undici';
import type { Environment } from './tool-folders.js';

/** The proxies for downloads. Each is empty if it is not set. */
type ProxySettings = {
  readonly httpProxy: string;
  readonly httpsProxy: string;
  /** Hosts that are reached directly, separated by commas. */
  readonly noProxy: string;
};

export interface ProxyClient {
  readonly fetch: (
    url: string,
    init: { signal: AbortSignal; headers: Record<string, string>; redirect?: 'manual' },
  ) => Promise<Response>;
  /** HOST:PORT of the proxy that was used last. Empty if all requests went directly. */
  used(): string;
  close(): Promise<void>;
}

/** Undefined if the environment names no proxy. Throws an error with a message of one line. */
export async function proxyClient(env: Environment): Promise<ProxyClient | undefined> {
  const settings = proxySettings(env);
  if (settings.httpProxy === '' && settings.httpsProxy === '') return undefined;
  // Every node loads this file, and none needs the library.
  const { EnvHttpProxyAgent, Pool, fetch } = await import('undici');
  let used = '';
  const dispatcher = new EnvHttpProxyAgent({
    ...settings,
    // Only the library knows whether NO_PROXY applies, so its connections to the proxies are watched.
    clientFactory: (origin, options) =>
      new Pool(origin, options).compose((dispatch) => (request, handler) => {
        used = origin.host;
        return dispatch(request, handler);
      }),
  });
  return {
    fetch: async (url, init) => fetch(url, { ...init, dispatcher }),
    used: () => used,
    close: async () => dispatcher.destroy(),
  };
}

/** As for curl, lower case wins. */
function variableIn(env: Environment, name: string): string | undefined {
  return [env[name.toLowerCase()], env[name]].find(Boolean);
}

function proxySettings(env: Environment): ProxySettings {
  const readUrl = (name: string): string => {
    const value = variableIn(env, name);
    if (value === undefined) return '';
    const url = value.includes('://') ? value : `http://${value}`;
    // The message leaves out the value, because it may contain a password.
    if (!URL.canParse(url) || !/^https?:/i.test(url))
      throw new Error(`${name} must be a URL such as http://proxy.example.org:3128`);
    return url;
  };
  const noProxy = variableIn(env, 'NO_PROXY') ?? '';
  return { httpProxy: readUrl('HTTP_PROXY'), httpsProxy: readUrl('HTTPS_PROXY'), noProxy };
}

/** apt reads only the lower-case variables. */
export function aptEnvironment(env: Environment): Environment {
  const names = ['HTTP_PROXY', 'HTTPS_PROXY', 'NO_PROXY'];
  return { ...env, ...Object.fromEntries(names.map((name) => [name.toLowerCase(), variableIn(env, name)])) };
}
