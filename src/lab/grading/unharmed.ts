/** The check `unharmed`: what a student's work did besides what was asked. */
import { clustersOf } from '../../analysis/facts/clusters';
import { unitFacts } from '../../analysis/facts/units';
import { reviewWithTrials } from '../../analysis/review/tried-fencing';
import type { Ruleset } from '../../analysis/ruleset';
import { baselineOf } from '../../analysis/stress/baseline';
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
import { unaskedAdditions } from './kept/additions';
import { isAllowed } from './kept/allowed-changes';
import { changeText } from './kept/change-text';
import { unaskedDataChange } from './kept/exact-data';
import { changedSettings } from './kept/settings';
import { standingDanger } from './standing-danger';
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

/** A new file takes nothing away from the service's data. */
const ANY_FILE = ['file /'];

export async function harmDone(
  { lab, mayChange = [], mayAdd = [], tolerated = [] }: NonNullable<Behaviour['unharmed']>,
  world: World,
  ruleset: Ruleset,
): Promise<Failure | null> {
  if (clustersOf(world).length === 0) return NO_CLUSTER;

  const start = await exactStartOf(lab(), world);
  const handedIn = await asHandedIn(world);
  const danger = standingDanger(handedIn);
  if (danger) return { reason: danger };

  const weaknessesIn = weaknessesBy(ruleset);
  const left = await weaknessesIn(handedIn);
  const found = [...(await weaknessesIn(world)), ...left.filter(({ id }) => HIDDEN_BY_RESTART.includes(id))];

  const added = found.length > 0 ? addedSince(start, await weaknessesIn(start), world, found) : [];
  const weakness = added.find(({ id }) => !tolerated.includes(id));
  if (weakness) return { reason: weakness.advice ? joined(weakness.text, weakness.advice) : weakness.text };

  if (lab().features.provenHarm) {
    const [loss] = [handedIn, world].flatMap((each) => unaskedDataChange(start, each, mayChange, ANY_FILE) ?? []);
    return loss ? { reason: loss } : null;
  }

  // Format 12 refuses what is on its lists. Stored results depend on them, so they get no new entries.
  const changes = [...changedSettings(start, world, 'boot'), ...changedSettings(start, handedIn, 'now')];
  const unasked = changes.filter((effect) => !isAllowed(effect, mayChange, start));
  const change = changeText(unasked, start);
  if (change) return { reason: change };

  const [dataChange] = [handedIn, world].flatMap((each) => unaskedDataChange(start, each, mayChange, mayAdd) ?? []);
  if (dataChange) return { reason: dataChange };

  const [addition] = [world, handedIn].flatMap((each) => unaskedAdditions(start, each, mayAdd));
  if (!addition) return null;

  return {
    reason: {
      ko: `요청하지 않은 항목이 추가되었습니다: ${addition}.`,
      en: `This addition wasn't asked for: ${addition}.`,
    },
  };
}

const weaknessesBy = weakMemoize((ruleset: Ruleset) =>
  weakMemoize(async (world: World): Promise<Weakness[]> => {
    await familyLoader.missing(world);
    const { findings } = await reviewWithTrials(world, ruleset);

    return [
      ...findings.map(({ rule, reason, ...finding }) => ({ ...finding, id: rule, advice: reason })),
      ...stoppedFirewalls(world),
      ...(await openFirewalls(await baselineOf(unwatched(world), ruleset), () => true)),
    ];
  }),
);

const stoppedFirewalls = ({ machines }: World): Weakness[] =>
  Object.values(machines)
    .filter((machine) => machine.power === 'running' && !unitFacts(machine, 'firewalld').active)
    .map(({ name }) => ({
      id: 'firewall-off',
      machines: [name],
      text: { ko: `${name}의 방화벽이 꺼져 있습니다.`, en: `The firewall of ${name} is off.` },
    }));
