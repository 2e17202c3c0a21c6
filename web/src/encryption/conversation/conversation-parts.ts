// The components of an encrypted conversation, which load with the encryption chunk.
export { EncryptedComposer } from './encrypted-composer.js';
export { EncryptionDetails } from './encryption-details.js';
export { EncryptionNote } from './encryption-note.js';
