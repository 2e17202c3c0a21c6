import type { ImportStep } from '../../model/importing/import-job.js';
import type { ImporterOutcome, ImporterTask } from '../../model/importing/importer.js';
import type { ImportTarget } from '../../model/imports.js';
import type { ProxySettings } from '../../platform/proxy/outgoing-proxy.js';

export type ToNode =
  | {
      readonly type: 'call';
      readonly id: number;
      readonly name: keyof ImportTarget;
      readonly request: unknown;
    }
  | { readonly type: 'progress'; readonly step: ImportStep; readonly part: number }
  | { readonly type: 'outcome'; readonly outcome: ImporterOutcome };

export type ToImporter =
  | { readonly type: 'task'; readonly task: ImporterTask; readonly proxy: ProxySettings | undefined }
  | { readonly type: 'result'; readonly id: number; readonly result: unknown }
  | { readonly type: 'refusal'; readonly id: number; readonly reason: string; readonly message: string };
