import { useEffect, useState } from 'react';
import { registrationOf, type RegistrationState } from '../../../src/client/login/anonymous-requests.js';
import { useSession } from './session-context.js';

/** Who can create an account. Undefined until it is known. */
export function useRegistration(): RegistrationState['registration'] | undefined {
  const { client } = useSession().session;
  const [registration, setRegistration] = useState<RegistrationState['registration']>();
  useEffect(() => {
    registrationOf(client, '').then(
      (found) => setRegistration(found.registration),
      () => undefined,
    );
  }, [client]);
  return registration;
}
