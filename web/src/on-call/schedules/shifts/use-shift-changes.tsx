import { useState, type ReactNode } from 'react';
import { ClientError } from '../../../../../src/client/client-error.js';
import type { NewOverride, Override, Schedule, Shift } from '../../../../../src/client/rpc/on-call-client.js';
import { t } from '../../../i18n/translate.js';
import { usePeople } from '../../../session/session-context.js';
import { Button } from '../../../ui/controls/button.js';
import { changeProblem } from '../../../ui/feedback/error-text.js';
import { showToast } from '../../../ui/feedback/toast.js';
import { Dialog } from '../../../ui/layout/dialog.js';
import choice from '../../../ui/styles/choice.module.css';
import { OverrideDialog, type OverrideStart } from './override-dialog.js';
import { useOnCall } from './use-on-call.js';

export type ShiftChanges = {
  readonly give: (name: string, shift: NewOverride) => void;
  readonly swap: (name: string, first: Shift, second: Shift) => void;
  /** `all`: the schedule's overrides, if they are known. */
  readonly remove: (name: string, id: number, all: readonly Override[]) => void;
  /** Opens the dialog for an override. */
  readonly ask: (schedule: Schedule, start?: OverrideStart) => void;
  readonly dialog: ReactNode;
};

/**
 * Changes shifts without asking, and offers to undo that. A failure gets a dialog instead of a toast: whoever misses it
 * would believe that somebody else is on call. Render `dialog`.
 */
export function useShiftChanges(): ShiftChanges {
  const client = useOnCall();
  const { nameOf } = usePeople();
  const [asked, setAsked] = useState<{ readonly schedule: Schedule; readonly start: OverrideStart }>();
  const [problem, setProblem] = useState('');
  const run = (change: () => Promise<void>) => {
    showToast({ text: t('schedules.changing') });
    void change().catch((error: unknown) => {
      if (!(error instanceof ClientError)) throw error;
      setProblem(changeProblem(error));
      // The user may have left the page.
      showToast({ text: t('schedules.changeFailed') });
    });
  };
  const done = (text: string, undo?: () => Promise<unknown>) => {
    const revert = async () => {
      await undo?.();
      showToast({ text: t('schedules.undone') });
    };
    showToast({ text, ...(undo && { onUndo: () => run(revert) }) });
  };
  const give = async (name: string, shift: NewOverride) => {
    const { id, username } = await client.override(name, shift);
    done(t('schedules.given', { name: nameOf(username) }), async () => client.removeOverride(name, id));
  };
  const swap = async (name: string, first: Shift, second: Shift) => {
    const added = await client.swap(name, first, second);
    done(
      t('schedules.swapped', { first: nameOf(first.username), second: nameOf(second.username) }),
      async () => {
        for (const { id } of added) await client.removeOverride(name, id);
      },
    );
  };
  const remove = async (name: string, id: number, all: readonly Override[]) => {
    await client.removeOverride(name, id);
    const old = all.find((one) => one.id === id);
    // Added again, it would take precedence over newer ones.
    const isOnTop = old && !all.some((one) => one.id > id && one.start < old.end && one.end > old.start);
    done(t('schedules.overrideRemoved'), isOnTop ? async () => client.override(name, old) : undefined);
  };
  const dismiss = () => setProblem('');
  return {
    give: (...given) => run(async () => give(...given)),
    swap: (...given) => run(async () => swap(...given)),
    remove: (...given) => run(async () => remove(...given)),
    ask: (schedule, start = {}) => setAsked({ schedule, start }),
    dialog: (
      <>
        {asked && (
          <OverrideDialog
            {...asked}
            onSave={async (shift) => give(asked.schedule.name, shift)}
            onClose={() => setAsked(undefined)}
          />
        )}
        {problem !== '' && (
          <Dialog title={t('schedules.changeFailed')} description={problem} onClose={dismiss}>
            <div className={choice.choice}>
              <Button look="main" onClick={dismiss}>
                {t('common.done')}
              </Button>
            </div>
          </Dialog>
        )}
      </>
    ),
  };
}
