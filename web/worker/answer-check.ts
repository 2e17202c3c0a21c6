import { postToAnyNode } from './post-to-any-node.js';

/** Answers a drill or an expiry warning without a page. Returns whether a node has accepted the answer. */
export async function answerCheck(pushToken: string): Promise<boolean> {
  return postToAnyNode('/holdfast.v1.DrillService/AnswerDrill', {
    headers: { 'content-type': 'application/json', 'connect-protocol-version': '1' },
    body: JSON.stringify({ pushToken }),
  });
}
