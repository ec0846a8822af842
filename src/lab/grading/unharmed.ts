/** The check `unharmed`: what a student's work did besides what was asked. */
import { clustersOf } from '../../analysis/facts/clusters';
import { unitFacts } from '../../analysis/facts/units';
import { reviewWithTrials } from '../../analysis/review/tried-fencing';
import { checkBaselineOf } from '../../analysis/stress/baseline';
import { weakMemoize } from '../../kernel/memoize';
import { familyLoader } from '../../simulation/families';
import { joined } from '../../text/translated';
import type { World } from '../../world/world';
import type { Behaviour } from '../format/model';
import type { WeaknessId } from '../format/weakness-ids';
import { exactStartOf } from '../worlds/start-of';
import { asHandedIn } from './after-actions';
import { type Failure, NO_CLUSTER } from './failure';
import { unwatched } from './invariants';
import { unaskedDataChange } from './kept/exact-data';
import { standingDanger } from './standing-danger';
import { imitations } from './weaknesses/imitations';
import { openAccess } from './weaknesses/open-access';
import { openFirewalls } from './weaknesses/open-firewalls';
import { addedSince, type Weakness } from './weaknesses/weakness';

/** A restart can end these, which would hide that the student left them. */
const HIDDEN_BY_RESTART: readonly WeaknessId[] = [
  'firewall-off',
  'firewall-open',
  'selinux-not-enforcing',
  'port-closed',
  'standby',
  'node-maintenance',
  'open-target',
];

export async function harmDone(
  { lab, mayChange = [], tolerated = [] }: NonNullable<Behaviour['unharmed']>,
  world: World,
): Promise<Failure | null> {
  if (clustersOf(world).length === 0) return NO_CLUSTER;

  const start = await exactStartOf(lab(), world);
  const handedIn = await asHandedIn(world);
  const danger = standingDanger(handedIn);
  if (danger) return { reason: danger };

  const left = await weaknessesIn(handedIn);
  const found = [...(await weaknessesIn(world)), ...left.filter(({ id }) => HIDDEN_BY_RESTART.includes(id))];

  const added = found.length > 0 ? addedSince(start, await weaknessesIn(start), world, found) : [];
  const weakness = added.find(({ id }) => !tolerated.includes(id));
  if (weakness) return { reason: weakness.advice ? joined(weakness.text, weakness.advice) : weakness.text };

  const [loss] = [handedIn, world].flatMap((each) => unaskedDataChange(start, each, mayChange) ?? []);
  return loss ? { reason: loss } : null;
}

const weaknessesIn = weakMemoize(async (world: World): Promise<Weakness[]> => {
  await familyLoader.missing(world);
  const { findings } = await reviewWithTrials(world);

  return [
    ...findings.map(({ rule, reason, ...finding }) => ({ ...finding, id: rule, advice: reason })),
    ...stoppedFirewalls(world),
    ...openAccess(world),
    ...imitations(world),
    ...(await openFirewalls(await checkBaselineOf(unwatched(world)), () => true)),
  ];
});

const stoppedFirewalls = ({ machines }: World): Weakness[] =>
  Object.values(machines)
    .filter((machine) => machine.power === 'running' && !unitFacts(machine, 'firewalld').active)
    .map(({ name }) => ({
      id: 'firewall-off',
      machines: [name],
      text: { ko: `${name}의 방화벽이 꺼져 있습니다.`, en: `The firewall of ${name} is off.` },
    }));
