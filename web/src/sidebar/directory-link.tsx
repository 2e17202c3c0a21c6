import { t } from '../i18n/translate.js';
import { useStanding } from '../session/service-role.js';
import { CompassIcon } from '../ui/icons/icons.js';
import { ViewLink } from './view-link.js';

/** Leads to the open groups, of which guests see none. */
export function DirectoryLink() {
  if (useStanding()?.role === 'guest') return null;
  return <ViewLink to={{ page: 'groups' }} label={t('groups.browse')} icon={<CompassIcon size={18} />} />;
}
