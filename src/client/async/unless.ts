/** The response, or undefined after an error for which the caller has a fallback. */
export async function unless<T>(
  hasFallback: (error: unknown) => boolean,
  response: Promise<T>,
): Promise<T | undefined> {
  try {
    return await response;
  } catch (error) {
    if (hasFallback(error)) return undefined;
    throw error;
  }
}
