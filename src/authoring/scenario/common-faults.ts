/** The faults that are played on both clusters, as the actions of scripted trials. */
import { unitFacts } from '../../analysis/facts/units';
import type { Baseline } from '../../analysis/stress/baseline';
import { type ClusterFault, faultsIn, votersOf } from '../../analysis/stress/faults';
import { injectionsOf, STANDBY } from '../../analysis/stress/injections';
import { faultTitle } from '../../analysis/stress/messages';
import { machinesOf } from '../../analysis/stress/topology';
import type { Fault } from '../../faults/fault';
import type { ActionFile } from '../../lab/format/schema';
import type { Translated } from '../../text/translated';
import { uniqueId } from '../lab-yaml';
import { serverOf } from '../proposals/selectors';
import { FAULTS } from './messages';
import type { RowPicture } from './model';
import type { WatchedService } from './services';

export interface PlannedFault {
  readonly id: string;
  readonly picture: RowPicture;
  readonly name: Translated;
  readonly actions: readonly ActionFile[];
  /** The nodes that it takes down, or that are expected to be fenced for it. */
  readonly victims: readonly string[];
  /** The two nodes that try to fence each other. */
  readonly rivals?: readonly [string, string];
  /** The node that comes back from standby. */
  readonly returns?: string;
  /** The node that is hit stays off, so the cluster can't wait for it. */
  readonly isFinal?: boolean;
  /** The author's own. */
  readonly fault?: Fault;
}

/** Seconds for the cluster to finish one step of a trial, and for a machine to boot. */
const STEP_S = 45;
const BOOT_S = 60;

const run = (machine: string, command: string): ActionFile => ({ run: { machine, command } });
const injected = (fault: ClusterFault): ActionFile[] => injectionsOf(fault).map((each) => ({ fault: each }));

/** Fencing switches a dead node on again. If it rejoined, it would hide that no other node can take over. */
const lostForGood = (machine: string): ActionFile[] => [
  run(machine, 'systemctl disable corosync pacemaker'),
  { powerOff: machine },
];

const standbyAndBack = (machine: string): ActionFile[] => [
  run(machine, STANDBY.command),
  { wait: STEP_S },
  run(machine, STANDBY.undo),
];

export const powerCut = (machine: string): PlannedFault => ({
  id: `power-${machine}`,
  picture: 'power',
  name: faultTitle({ kind: 'power-off', machine }),
  actions: lostForGood(machine),
  victims: [machine],
  isFinal: true,
});

export const freeze = (machine: string): PlannedFault => ({
  id: `freeze-${machine}`,
  picture: 'freeze',
  name: faultTitle({ kind: 'freeze', machine }),
  actions: injected({ kind: 'freeze', machine }),
  victims: [machine],
});

export function split(sides: readonly [readonly string[], readonly string[]]): PlannedFault {
  const [smaller, larger] = sides;
  const about = { id: `cut-${smaller.join('-')}`, actions: injected({ kind: 'split', sides }) };
  if (larger.length > 1) return { ...about, picture: 'isolate', name: FAULTS.cutOff(smaller), victims: smaller };

  const rivals = [smaller[0], larger[0]] as [string, string];
  return { ...about, picture: 'link', name: FAULTS.linkCut, victims: [], rivals };
}

/** Priority goes with the service, so a race is played with the service on each node, wherever a student has left it. */
export function withServiceOnEachRival(fault: PlannedFault, holder: string): PlannedFault[] {
  const other = fault.rivals?.find((name) => name !== holder);
  if (other === undefined) return [fault];

  const after = (emptied: string) => [...standbyAndBack(emptied), { wait: STEP_S }, ...fault.actions];
  return [
    { ...fault, actions: after(other) },
    { ...fault, id: `${fault.id}-moved`, name: FAULTS.whileServing(fault.name, other), actions: after(holder) },
  ];
}

function twoPowerCuts(voters: readonly string[], holder: string): PlannedFault[] {
  const [first, second] = voters.filter((name) => name !== holder).toReversed();
  if (first === undefined || second === undefined) return [];

  const actions = [...lostForGood(first), { wait: STEP_S }, ...lostForGood(second)];
  return [
    {
      id: 'two-power-cuts',
      picture: 'powers',
      name: FAULTS.twoOff(first, second),
      actions,
      victims: [first, second],
      isFinal: true,
    },
  ];
}

const kills = ({ selector, servers }: WatchedService): PlannedFault[] =>
  servers.slice(0, 1).map((name) => ({
    id: uniqueId(`kill ${name}`, []),
    picture: 'kill',
    name: FAULTS.dies(serverOf(name, '')?.name ?? name),
    actions: [{ fault: { kind: 'process', machine: `runs(${selector})`, name, action: 'kill' } }],
    victims: [],
  }));

const returning = (machine: string): PlannedFault => ({
  id: `return-${machine}`,
  picture: 'standby',
  name: FAULTS.returns(machine),
  actions: standbyAndBack(machine),
  victims: [],
  returns: machine,
});

/** Servers boot before the nodes that need them. A cluster that the author starts by hand is started for students too. */
function restart({ world, topology }: Baseline): PlannedFault {
  const guests = Object.values(world.machines).filter(
    ({ kind, power }) => kind !== 'hypervisor' && power === 'running',
  );
  const nodes = machinesOf(topology, world);
  const servers = guests.filter((machine) => !nodes.includes(machine) || machine.lio?.backstores.length);
  const manual = nodes.filter((machine) => machine.corosync && !unitFacts(machine, 'pacemaker').enabled);

  const actions = [
    ...guests.map(({ name }) => ({ powerOff: name })),
    ...servers.map(({ name }) => ({ powerOn: name })),
    ...(servers.length > 0 ? [{ wait: BOOT_S }] : []),
    ...guests.flatMap((machine) => (servers.includes(machine) ? [] : { powerOn: machine.name })),
    ...(manual.length > 0 ? [{ wait: BOOT_S }] : []),
    ...manual.map(({ name }) => run(name, 'systemctl start --no-block pacemaker')),
  ];

  const name = manual.length > 0 ? FAULTS.restartByHand : FAULTS.restart;
  return { id: 'restart', picture: 'restart', name, actions, victims: guests.map((each) => each.name) };
}

function lostConnections(baseline: Baseline, holder: string, subjects: string): PlannedFault[] {
  const kinds = [
    'link',
    'storage-path',
    'quorum-device',
    ...(/\bping/.test(subjects) ? ['uplink' as const] : []),
  ] as const;
  const pictures = {
    link: 'link',
    'storage-path': 'disk-path',
    'quorum-device': 'quorum-device',
    uplink: 'cable',
  } as const;

  return faultsIn(baseline, kinds)
    .filter(({ kind, machine }) => kind === 'quorum-device' || machine === holder || votersOf(baseline).length === 2)
    .map((fault) => ({
      id: uniqueId(
        `${fault.kind} ${faultTitle(fault).en.replace(/\b(loses|its|to|link|storage|path|Quorum device)\b/g, '')}`,
        [],
      ),
      picture: pictures[fault.kind],
      name: faultTitle(fault),
      actions: injected(fault),
      victims: fault.kind === 'storage-path' || fault.kind === 'uplink' ? [fault.machine] : [],
    }));
}

/** What the recorded lines speak of tells which faults are the likeliest to differ. It decides only the order. */
const LIKELY: readonly (readonly [RegExp, readonly RowPicture[]])[] = [
  [/pcmk_delay|priority|\bdelay=|\blink\b/, ['link', 'isolate']],
  [/quorum|votes|two_node/, ['power', 'powers', 'quorum-device']],
  [/stonith|fence|sbd/, ['link', 'freeze']],
  [/stickiness|prefers/, ['standby']],
  [/monitor|migration-threshold|on-fail|manage|maintenance/, ['kill']],
  [/\b(en|dis)able\b|startup|saveconfig|fstab|permanent/, ['restart']],
  [/multipath|replacement_timeout/, ['disk-path']],
];

/** `subjects` is the text of the damage and the repair. The likeliest to differ come first. */
export function commonFaults(
  baseline: Baseline,
  services: readonly WatchedService[],
  subjects: string,
): PlannedFault[] {
  const voters = votersOf(baseline);
  const holder = services[0]?.holder ?? voters[0];
  if (holder === undefined) return [restart(baseline)];

  const cuts = faultsIn(baseline, ['split'])
    .filter(({ sides }) => sides[0].includes(holder) || (sides[1].length === 1 && sides[1].includes(holder)))
    .map(({ sides }) => split(sides));

  const holderFirst = [holder, ...voters.filter((name) => name !== holder)];
  const all = [
    ...holderFirst.map(powerCut),
    ...cuts,
    freeze(holder),
    ...services.flatMap(kills),
    // A student's service may be drawn back to another node than the author's.
    ...(/stickiness/.test(subjects) ? holderFirst : [holder]).map(returning),
    ...lostConnections(baseline, holder, subjects),
    ...(/quorum|votes/.test(subjects) ? twoPowerCuts(voters, holder) : []),
    restart(baseline),
  ];

  const likely = LIKELY.flatMap(([pattern, pictures]) => (pattern.test(subjects) ? pictures : []));
  const rank = ({ picture }: PlannedFault) => (likely.includes(picture) ? likely.indexOf(picture) : likely.length);
  return [...new Map(all.map((each) => [each.id, each])).values()].toSorted((one, other) => rank(one) - rank(other));
}
