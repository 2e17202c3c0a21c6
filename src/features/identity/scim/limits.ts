export const scimLimits = {
  /** Okta replaces all members of a group in one request, which takes about 50 KiB for the largest team. */
  bodyBytes: 1_048_576,
  /** In a request's JSON. The most operations need about 6,000. */
  bodyValues: 20_000,
  /** Entra sends one operation for each member that it adds or removes. Each condition of a filter counts as one. */
  operations: 1_000,
  /** Characters in a filter or a path. */
  filterLength: 2_000,
  /** Paths in `attributes` or `excludedAttributes`. A user has fewer than 70. */
  paths: 100,
  /** Nested brackets in a filter. */
  filterDepth: 10,
  /** Characters in one value. */
  textLength: 1_024,
  /** Values of one attribute of a user, such as email addresses. */
  values: 20,
  /** All stored attributes of one user, as JSON. */
  userBytes: 16_384,
  /** Resources in one response. */
  page: 200,
  /** A filter that no index answers works only up to this number of users. */
  scannedUsers: 1_000,
  /** Users and groups whose failed changes are remembered. */
  failures: 200,
} as const;
