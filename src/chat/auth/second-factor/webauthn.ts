// Loaded with the first passkey: it needs 30 packages, and most starts of the program need none of them. A file of our own,
// because the bundled program can only import() those (docs/development/design/dependencies.md#the-bundle).
import { decodeAttestationObject, isoCBOR } from '@simplewebauthn/server/helpers';
import type { RegistrationResponseJSON } from '@simplewebauthn/server';

export { verifyAuthenticationResponse, verifyRegistrationResponse } from '@simplewebauthn/server';

/**
 * Removes what a device says about its maker, as browsers may for `attestation: 'none'`. Nothing here uses it, and the library
 * would fetch any address that its certificates name for their revocation lists, without a limit of time or size.
 */
export function withoutAttestation(answer: RegistrationResponseJSON): RegistrationResponseJSON {
  const given = decodeAttestationObject(
    new Uint8Array(Buffer.from(answer.response.attestationObject, 'base64url')),
  );
  const bare = new Map<string, string | Uint8Array | Map<string, string>>([
    ['fmt', 'none'],
    ['attStmt', new Map()],
    ['authData', given.get('authData')],
  ]);
  const attestationObject = Buffer.from(isoCBOR.encode(bare)).toString('base64url');
  return { ...answer, response: { ...answer.response, attestationObject } };
}
