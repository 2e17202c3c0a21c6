import type { ScimTrouble } from '../../model/scim.js';
import type { Condition } from '../../node/conditions/conditions.js';

const texts: Readonly<Record<ScimTrouble, Pick<Condition, 'id' | 'message' | 'remedy'>>> = {
  spared: {
    id: 'SCIM_LEAVER_ACTIVE',
    message: 'The identity provider tried to deactivate a protected account, which is still active.',
    remedy:
      'Run "holdfast admin scim" to see who it is. If the person has left, disable the account yourself.',
  },
  failing: {
    id: 'SCIM_FAILING',
    message: 'A SCIM request from the identity provider failed, so people or teams may be out of date.',
    remedy: 'Run "holdfast admin scim" to see the error. Fix it, then retry at the provider.',
  },
  quiet: {
    id: 'SCIM_QUIET',
    message: 'The identity provider has sent no SCIM request for 30 days.',
    remedy: 'Check that provisioning is running at the provider. If you no longer use it, revoke the token.',
  },
};

/** Everybody can read a condition, so it names no person. */
export function scimConditions(troubles: readonly ScimTrouble[]): Condition[] {
  return troubles.map((trouble) => ({ ...texts[trouble], severity: 'warning', nodeId: '' }));
}
