import { expect, it } from 'vitest';
import { t } from '../i18n/translate.js';
import { deviceName } from './device-name.js';

const on = (browser: string, system: string) => t('app.device', { browser, system });

it.each([
  ['Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0', on('Firefox', 'Linux')],
  [
    'Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 Chrome/150.0.0.0 Safari/537.36',
    on('Chrome', 'Linux'),
  ],
  [
    'Mozilla/5.0 (Windows NT 10.0) AppleWebKit/537.36 Chrome/150.0.0.0 Safari/537.36 Edg/150.0',
    on('Edge', 'Windows'),
  ],
  [
    'Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) Version/18.0 Mobile Safari/604.1',
    on('Safari', 'iPhone'),
  ],
  ['something else', 'Browser'],
])('calls %s by name', (userAgent, name) => {
  expect(deviceName(userAgent)).toBe(name);
});
