/** Answers a drill or an expiry warning without a page. Returns whether the server has accepted the answer. */
export async function answerCheck(pushToken: string): Promise<boolean> {
  const response = await fetch('/holdfast.v1.DrillService/AnswerDrill', {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'connect-protocol-version': '1' },
    body: JSON.stringify({ pushToken }),
    signal: AbortSignal.timeout(5_000),
  }).catch(() => undefined);
  return response?.ok === true;
}
