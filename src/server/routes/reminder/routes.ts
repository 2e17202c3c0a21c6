import type { Route } from '../../rpc/route.js';
import { listReminders } from './list-reminders.js';
import { removeReminder } from './remove-reminder.js';
import { setReminder } from './set-reminder.js';

/** The methods of ReminderService. */
export const reminderRoutes: readonly Route[] = [listReminders, removeReminder, setReminder];
