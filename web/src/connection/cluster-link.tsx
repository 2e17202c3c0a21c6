import { runsService, useServiceRole } from '../session/service-role.js';
import { IconLink } from '../ui/controls/icon-link.js';
import { ClusterIcon } from '../ui/icons/icons.js';
import { t } from '../i18n/translate.js';

/** Leads those who run the service to the cluster. For others, the account menu has the same. */
export function ClusterLink() {
  if (!runsService(useServiceRole())) return null;
  return (
    <IconLink label={t('menus.cluster')} href="#/cluster">
      <ClusterIcon />
    </IconLink>
  );
}
