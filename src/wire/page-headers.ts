/** Headers with which the page is served. They need neither a login nor a majority. */
export const pageHeaders = {
  /** The public URL, if the service has one. */
  url: 'holdfast-url',
  /** The web addresses of a cluster, separated by spaces. */
  servers: 'holdfast-servers',
  /** The generation of a service that was restored. */
  generation: 'holdfast-generation',
} as const;
