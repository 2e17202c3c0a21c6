import type {
  CreatedIntegration,
  Integration,
} from '../../../../../src/client/integrations/integration-client.js';
import { t } from '../../../i18n/translate.js';
import { isLocalUrl, linkOrigin } from '../../../session/service-addresses.js';
import { SelectField } from '../../../ui/controls/select-field.js';
import { Notice } from '../../../ui/feedback/notice.js';
import { Copyable } from '../../../ui/layout/copyable.js';
import { SnsConfirmation } from '../shared/integration-status.js';
import { snippetsOf, toolName, tools, type Tool } from './tools.js';

type ToolSettingsProps = {
  readonly tool: Tool;
  /** As it is now. */
  readonly integration: Integration;
  /** Without it, a placeholder stands for the secret, which the servers return only once. */
  readonly secret?: CreatedIntegration | undefined;
};

const placeholder = 'TOKEN';

export function ToolField(props: { readonly value: Tool; readonly onValue: (tool: Tool) => void }) {
  return (
    <SelectField
      {...props}
      label={t('integrations.tool')}
      options={tools.map((one) => [one, toolName(one)] as const)}
    />
  );
}

/** An integration's URL, and what to paste into a monitoring tool. */
export function ToolSettings({ tool, integration, secret }: ToolSettingsProps) {
  const token = secret?.token ?? placeholder;
  const urls = (secret?.urls ?? [`/hooks/${token}`]).map((url) =>
    url.startsWith('/') ? linkOrigin() + url : url,
  );
  const [url = ''] = urls;
  return (
    <>
      {!secret && <Notice>{t('integrations.setupText', { placeholder })}</Notice>}
      {urls.map((one) => (
        <Copyable key={one} isLabeled name={t('monitors.url')} text={one} />
      ))}
      {isLocalUrl(url) && <Notice look="warn">{t('integrations.localUrl')}</Notice>}
      <p>{t(`integrations.toolHints.${tool}`)}</p>
      {snippetsOf(tool, { url, token }).map(([name, text]) => (
        <Copyable key={name} isLabeled name={name} text={text} />
      ))}
      <SnsConfirmation url={integration.snsConfirmationUrl} />
    </>
  );
}
