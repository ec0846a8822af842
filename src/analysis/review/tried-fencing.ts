/** The one part of the review that can't be read from a configuration: which machine a fence device really switches. */
import type { World } from '../../world/world';
import { keyOf } from '../diagnosis/cause';
import { FENCE_FLAW_ADVICE, type FenceFlaw, fenceFlawsIn } from '../diagnosis/fence-methods';
import { reviewCluster } from '.';
import type { Review, ReviewFinding } from './rule';

const RULE = 'fence-device-pretends';

function findingOf({ target, devices, text }: FenceFlaw): ReviewFinding {
  const cause = { kind: RULE, subject: `${devices}@${target}`, resources: devices, machines: [target], text } as const;
  const source = 'Pacemaker Explained, Fencing: Fencing Topologies';

  return { ...cause, ...FENCE_FLAW_ADVICE, source, rule: RULE, key: keyOf(cause) };
}

/** `reviewCluster`, and a trial of each fence device and level in a copy. */
export async function reviewWithTrials(world: World): Promise<Review> {
  const review = reviewCluster(world);
  // A rehearsal's fence devices are stand-ins, which say nothing about the real wiring.
  if (world.rehearsal) return review;

  const reported = review.findings.flatMap(({ rule, resources = [] }) => (rule === RULE ? resources : []));
  const flaws = (await fenceFlawsIn(world)).filter(({ devices }) => !devices.some((id) => reported.includes(id)));
  return { ...review, findings: [...review.findings, ...flaws.map(findingOf)] };
}
