import type { OutgoingHttpHeaders } from 'node:http';

/**
 * Headers for every answer that a browser can show. They forbid guessing the type, sending the referrer, and access
 * from other windows. Only the page itself may ask for the microphone, the camera and the screen.
 */
export const securityHeaders: OutgoingHttpHeaders = {
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
  'permissions-policy':
    'camera=(self), display-capture=(self), geolocation=(), microphone=(self), midi=(), payment=(), serial=(), usb=()',
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
};
