import {
  type Correction,
  type Feature,
  FIRST_FORMAT,
  FIRST_RELEASE,
  featuresOf,
  LAB_FORMAT,
} from '../../../src/lab/format/features';
import { allStressKinds } from '../../../src/lab/format/stress-kinds';
import { codes, page, table } from '../markdown';

/** What a lab without the feature does, in an author's terms. The type demands a text for each new feature. */
const WITHOUT: Readonly<Record<Feature, string>> = {
  customers:
    'A lab has no `customers` and no [disasters](disasters.md): `keepsOrders`, `chapter` and `staged` don’t exist.',
  trialPenalty: 'A lab has no `trialPenalty`: a trial with the weight 0 costs no points.',
  distributions: 'A [`topology`](sites.md) has no `distribution`: its machines run CentOS.',
  siteEquipment:
    'A `topology` has no `pdus`, `vcenter`, `virtualbox`, `installer` or `volumeGroup`. A machine has no `uuid`, and a BMC has no `lan`.',
  provenHarm:
    '`unharmed` also fails for [certain changes and additions](checks.md#unharmed-in-format-12), even if they do no harm.',
  boundaryChecks:
    'The checks `reachable` and `exports` don’t exist. `admits` can’t be given a whole network, and `takesOver` can’t be given a list. Neither has the field `only`.',
  separatePoints:
    'The fields for [one mistake, one loss](grading.md#one-mistake-one-loss) don’t exist: `part`, `repair` and `minimumLoss`.',
  taskChecks: 'Checks have neither `after` nor `unharmed`.',
  feasibleChecks:
    'Two mistakes in lab.yaml aren’t reported. `servedAt.shows` without a URL is ignored, and a `withstands` that begins with `fence-outage` just fails.',
  sites:
    'A [`topology`](sites.md) has only `clock`, subnets, disks without names, and the `name`, `networks` and `number` of machines.',
  everySample:
    'The judge takes no [samples](judge.md#samples) of its own. It tries a check only on the machines that the check names, and a takeover with only one page and one client. A trial’s `always` is evaluated only during waits. Goals have no `keeps`.',
  widerState:
    "`state` has no comparisons such as `'> 0'`, and has fewer keys for machines. It takes host names and firewall entries literally. The fault `kill` may remove storage that is in use. A selector has no alternatives such as `apache|httpd`.",
  oneJudge:
    "The [judge](judge.md) follows fewer timers and tries no scheduled jobs, and it doesn't count a student's own mounts and iSCSI logins as clients. " +
    "Promises aren't repeated at later times. `served` passes for an error page, and for a server whose protocol no client speaks. " +
    '`servedAt` runs a `curl` that the student has replaced. ' +
    'A scenario that the judge can’t decide passes, unless the cluster is still reacting.',
  promises:
    'A lab has no [promises](promises.md). Unless it is `unaided`, it must have the [hints](hints.md) that its goals need.',
  packagedPrograms: 'Checks and trials run a program that the student has overwritten or shadowed.',
  extendedReview:
    "The review in the trial `weaknesses` doesn't know what a LUN needs, or what a volume is like after a takeover.",
  experiments:
    "The trial `weaknesses` doesn't look for `firewall-open`, `crash-not-recovered`, `lost-at-boot`, `stays-off` or `false-fencing`.",
  effects:
    'The test has no trial [`weaknesses`](weaknesses.md), so `tolerated` can list nothing. No check runs in the background. ' +
    '`noWorse.strict` is false by default, and `survives` has no SQL or NFS clients.',
  scriptDirectives: 'Scripts have no `wait#` or `fault#`.',
  labelsByDefault: '`enforcesLabels` is false by default.',
  judgedClients: "`servedAt` doesn't demand that the service at the address [works](judge.md#when-a-service-works).",
  extendedFaults: 'Fewer faults are tried.',
  provenVariants: '[Mutants](proof.md#mutants) of the kinds `variant`, `option` and `weakening` may be graded wrongly.',
  oneAssessment:
    'An outage of over five minutes may pass if it ends, except in a promise. `withstands` doesn’t wait for scheduled jobs, and there is no weakness `failover-fails`. The time limits of `fenceable` are judged by one draw of a random delay, not by the shortest and the longest.',
  everyCommand: 'A line of a solution may chain a command that no goal needs.',
  workingSolutions: 'A solution may leave a service that doesn’t work, or a step marked `# FIXME`.',
  bothToolSets: 'A solution may fail with the current [tool set](../students/tool-sets.md).',
  examFollowsGoals: 'The test may fail when the required goals are first met.',
  commandsEnd: "A solution's command may run for more than ten minutes.",
  provenMutants: 'Mutants of the kinds `spelling`, `harm` and `typo` may be graded wrongly.',
  reviewed: 'Facts and commands may be misspelt, and a goal may stay `settling`.',
  provenHints: "The hints may not lead to every goal. A hint's command is offered without being tried in a copy.",
  allSolutionsExamined: 'Solutions other than `solution.sh` may fail the test.',
};

/** What has changed with each correction. The type demands a text for each new one. */
const CORRECTIONS: Readonly<Record<Correction, string>> = {
  agentPorts: 'The open port of a configured `fence_kdump` device is no weakness.',
  survivalIsFinal: '`survives` fails while the cluster is still reacting.',
  flushedWrites:
    "The student's cached writes reach the disks before a trial begins. Writes during a trial can still be lost.",
  sparePorts: "Up to ten unneeded ports on a machine don't fail the trial `weaknesses`.",
  freshRandomNumbers: "A lab that starts in an exported world doesn't repeat that world's random numbers.",
  everyFenceDevice:
    'Wherever fencing is judged, [every device and level](judge.md#fencing) that may be used for a node is tried, and not only the first that answers.',
  emptyHistories: "A lab that starts in an exported world has none of its author's command history.",
};

const NEEDED_RELEASES = [
  ['14', '1.4.0'],
  ['13', '1.2.0'],
  ['12', '1.1.0'],
  ['11', '1.0.0'],
  ['10', '0.13.0'],
  ['9', '0.10.0'],
  ['8', '0.9.0'],
  ['N, below 8', '0.N.0'],
];

const decidesGrades = (feature: Feature) => featuresOf({ format: 1, grading: LAB_FORMAT })[feature];

function kindsAddedBy(feature: Feature): string[] {
  const features = featuresOf({ format: FIRST_FORMAT[feature] });
  const earlier = allStressKinds({ ...features, [feature]: false });
  return allStressKinds(features).filter((kind) => !earlier.includes(kind));
}

function rowOf(feature: Feature): string[] {
  const kinds = kindsAddedBy(feature);
  const leftOut = kinds.length > 0 ? ` \`survives: all\` leaves out ${codes(kinds)}.` : '';
  return [String(FIRST_FORMAT[feature]), decidesGrades(feature) ? 'grading' : 'proof', WITHOUT[feature] + leftOut];
}

export function formatsPage(): string {
  const features = (Object.keys(FIRST_FORMAT) as Feature[]).sort((a, b) => FIRST_FORMAT[b] - FIRST_FORMAT[a]);
  return page('Older lab formats', [
    `The manual describes format ${LAB_FORMAT}. An older lab keeps the rules of the \`format\` in its lab.yaml, so an upgrade doesn't change what it asks of students. A lab that names no format has format 1.`,
    "To see how your lab differs from the manual, read the rows whose number is higher than its format. For example, the rows with 12 and 13 apply to a lab with `format: 11`. The second column says whether a row affects students' grades, or only the [proof](proof.md) that `quorate lab check` runs.",
    table(['before format', 'affects', 'difference'], features.map(rowOf)),
    '## Warnings in older formats',
    'A row about the proof describes a flaw that an older lab may have. `quorate lab check` still finds the flaw, but reports it as a warning instead of an error.',
    'For example, suppose that a solution runs `a && b`, and no goal needs `b`. In format 13 the check fails. In format 12 it passes with a warning, which `--json` lists under `warnings`. With `--strict`, every warning fails the check.',
    "The studio always applies the rules of format 2 to the proof, even if the lab's format is 1.",
    '## Newer grading for an older lab',
    `To grade an older lab by today's rules without meeting all of today's demands on its proof, add \`grading: ${LAB_FORMAT}\` and leave \`format\` as it is. Only the rows about the proof then apply to it.`,
    '## Releases',
    'Each format needs at least the release of Quorate that introduced it.',
    table(['format', 'first release'], NEEDED_RELEASES),
    "Release 0.1.0 doesn't know the field `format`, so a lab for it must leave that field out.",
    '## Corrections in every format',
    'These corrections apply to every lab, whatever its format. Results that were made with an earlier release keep their grades. What the simulator itself has corrected is listed under [earlier behaviour](earlier-behaviour.md).',
    table(
      ['since', 'correction'],
      (Object.keys(FIRST_RELEASE) as Correction[]).map((each) => [FIRST_RELEASE[each], CORRECTIONS[each]]),
    ),
  ]);
}
