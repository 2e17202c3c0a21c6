import { z } from 'zod';
import type { ProxySettings } from '../platform/proxy/outgoing-proxy.js';
import type { ConfigFile } from './config-file.js';
import { filled, section, trimmed } from './config-values.js';
import { isNetwork } from './limits-config.js';
import { findSecret } from './secret-file.js';

const exceptionForm = 'must be a host name, an address or a network, such as example.org or 10.0.0.0/8';

export const proxySchema = section(
  {
    url: trimmed.optional().meta({
      description:
        '`http://HOST:PORT` or `https://HOST:PORT`, with `USER:PASSWORD@` if the proxy needs them. Variable: `HOLDFAST_PROXY_URL`',
      fallback: 'required',
    }),
    url_file: filled.optional(),
    except: z
      .array(z.string({ error: exceptionForm }).refine(isException, { error: exceptionForm }), {
        error: 'must be a list of host names and networks',
      })
      .default([])
      .describe('host names (with their subdomains), addresses and networks to connect to directly'),
  },
  'must be an object such as {"url": "http://proxy.example.org:3128"}',
);

/** Throws ConfigError. Its message leaves out the URL, which may contain a password. */
export function readProxy(
  source: ConfigFile,
  file: z.output<typeof proxySchema>,
  env: Readonly<Record<string, string | undefined>>,
): ProxySettings {
  const url = findSecret(source, {
    environment: env.HOLDFAST_PROXY_URL,
    written: file.url,
    path: file.url_file,
    at: ['outgoing_proxy', 'url_file'],
  });
  if (url !== undefined && /^https?:\/\/[^\s/?#]+\/?$/i.test(url) && URL.canParse(url))
    return { url, except: file.except };
  throw source.error(
    ['outgoing_proxy', 'url'],
    'must be a URL such as http://proxy.example.org:3128, also if it comes from url_file or HOLDFAST_PROXY_URL',
  );
}

function isException(text: string): boolean {
  return isNetwork(text) || /^(\*?\.)?([\w-]+\.)*[a-z][\w-]*$/i.test(text);
}
