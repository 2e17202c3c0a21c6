import { useRef, useState } from 'react';
import type { Bot, BotClient } from '../../../src/client/rpc/bot-client.js';
import { t } from '../i18n/translate.js';
import { usePeople } from '../session/session-context.js';
import check from '../ui/styles/check.module.css';
import details from '../ui/styles/details.module.css';
import { resizePicture } from '../files/pictures/resize-picture.js';
import { Button } from '../ui/controls/button.js';
import { TextField } from '../ui/controls/text-field.js';
import { useAction } from '../ui/feedback/use-action.js';
import { FormDialog } from '../ui/layout/form-dialog.js';

type BotProfileDialogProps = { readonly bot: Bot; readonly calls: BotClient; readonly onClose: () => void };

/** Changes a bot's display name and picture, and whether it is available. */
export function BotProfileDialog({ bot, calls, onClose }: BotProfileDialogProps) {
  const [displayName, setDisplayName] = useState(bot.displayName ?? '');
  const [available, setAvailable] = useState(bot.available === true);
  const [file, setFile] = useState<File>();
  const [removes, setRemoves] = useState(false);
  const people = usePeople();
  const input = useRef<HTMLInputElement>(null);
  const { busy, problem, run } = useAction();
  const save = async () => {
    const image = removes ? new Blob() : file && ((await resizePicture(file, 256, 0.85)) ?? file);
    const picture = image && new Uint8Array(await image.arrayBuffer());
    await calls.update(bot.username, { displayName: displayName.trim(), available, picture });
    people.refresh();
    onClose();
  };
  return (
    <FormDialog
      title={t('bots.profile')}
      description={bot.username}
      confirm={t('common.save')}
      busy={busy}
      problem={problem}
      onSubmit={() => void run(save)}
      onClose={onClose}
    >
      <TextField label={t('common.name')} value={displayName} onValue={setDisplayName} />
      <input
        ref={input}
        hidden
        type="file"
        accept="image/*"
        onChange={(event) => setFile(event.currentTarget.files?.[0])}
      />
      <Button disabled={removes} onClick={() => input.current?.click()}>
        {t('files.changePicture')}
      </Button>
      {file && !removes && <p className={details.note}>{file.name}</p>}
      <label className={check.check}>
        <input type="checkbox" checked={removes} onChange={() => setRemoves(!removes)} />
        {t('files.removePicture')}
      </label>
      <label className={check.check}>
        <input type="checkbox" checked={available} onChange={() => setAvailable(!available)} />
        {t('bots.available')}
      </label>
    </FormDialog>
  );
}
