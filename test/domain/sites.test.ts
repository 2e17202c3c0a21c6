import { create } from '@bufbuild/protobuf';
import { expect, it } from 'vitest';
import { GetStatusResponseSchema, NodeHealth } from '../../src/api/holdfast/v1/cluster_pb.js';
import { decodeStatus } from '../../src/client/codec/decode.js';
import { siteSentences } from '../../src/client/display-text/site-text.js';
import { faultsTolerated } from '../../src/node/status/cluster.js';
import { siteStatus } from '../../src/node/status/site-status.js';

/** `layout`: the site of n1, n2, …; `?` for none, with `-` if the node is down and `+` for a learner. */
function statusOf(layout: string) {
  const members = layout.split(' ').map((text, index) => ({
    learner: text.includes('+'),
    status: {
      id: `n${index + 1}`,
      site: text.replace(/\W/g, ''),
      health: text.includes('-') ? NodeHealth.UNREACHABLE : NodeHealth.HEALTHY,
    },
  }));
  const nodes = members.map(({ status }) => status);
  const faultsToleratedMax = faultsTolerated(members.filter(({ learner }) => !learner).length);
  return decodeStatus(create(GetStatusResponseSchema, { nodes, faultsToleratedMax, ...siteStatus(members) }));
}

it.each([
  ['a a b b c', true, true, /^The cluster can survive the loss of any one site\.$/],
  [
    'a a b b c-',
    true,
    false,
    /are up, .* one site\. Right now, losing site a or b would .* Bring n5 back online\.$/,
  ],
  ['a- a b b c', true, false, /losing site b would/],
  ['a b c d e-', true, true, /can survive the loss of any one site\.$/],
  ['a- b- c-', true, false, /^When all nodes are up, .* any one site\.$/],
  [
    'a a a b c',
    false,
    false,
    /^The cluster can't survive the loss of site a: .* its 3 nodes, .* Spread .* at most 2 in each\.$/,
  ],
  [
    'a a b b',
    false,
    false,
    /can't survive the loss of site a:.*can't survive the loss of site b:.*at most 1 in each\.$/,
  ],
  ['a A b', false, false, /can't survive the loss of site a:/],
  ['a a+ b c', true, true, /can survive the loss of any one site\.$/],
  ['a b c+', false, false, /can't survive the loss of site a:/],
  ['a a b b ?', undefined, undefined, /^Holdfast can't tell .* configuration of n5\.$/],
  ['a b c d ?', true, true, /can survive the loss of any one site\. Set "site"/],
  ['a a ?', false, false, /can't survive the loss of site a:/],
  ['? ? ?', undefined, undefined, /^$/],
])('the layout %s survives the loss of a site: %s, now: %s', (layout, whenUp, now, text) => {
  const status = statusOf(layout);
  expect([status.siteLossSurvived, status.siteLossSurvivedNow]).toEqual([whenUp, now]);
  expect(siteSentences(status).join(' ')).toMatch(text);
});
