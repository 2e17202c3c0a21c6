import { expect, it } from 'vitest';
import { ConfigFile } from './config-file.js';
import { parseConfig } from './config.js';
import { pickJoinSettings } from './join-settings.js';

const read = (content: object, env = {}) =>
  parseConfig(ConfigFile.parse('config.json', JSON.stringify(content)), env);

it('takes the URLs from the file or the environment, and passes them to new nodes', () => {
  const file = { alert_webhook: 'https://hooks.example/a', heartbeat_url: 'https://ping.example/b' };
  expect(read(file, { HOLDFAST_HEARTBEAT_URL: 'http://kuma.example/c?status=up' })).toMatchObject({
    alertWebhook: file.alert_webhook,
    heartbeatUrl: 'http://kuma.example/c?status=up',
  });
  expect(pickJoinSettings(file)).toEqual(file);
});

it.each(['ping.example/secret', 'ftp://ping.example/secret', 'https://[/secret'])(
  'refuses %s without quoting it',
  (url) => {
    const attempt = () => read({ heartbeat_url: url });
    expect(attempt).toThrow(/heartbeat_url.* must be an http or https URL/);
    expect(attempt).not.toThrow('secret');
  },
);
