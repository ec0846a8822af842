import { type Feature, FIRST_FORMAT, featuresOf, LAB_FORMAT } from '../../../src/lab/format/features';
import { allStressKinds } from '../../../src/lab/format/stress-kinds';
import { codes, page, table } from '../markdown';

/** What a lab without the feature does, in an author's terms. The type demands a text for each new feature. */
const WITHOUT: Readonly<Record<Feature, string>> = {
  distributions: 'A [`topology`](sites.md) has no `distribution`: its machines run CentOS.',
  siteEquipment:
    'A `topology` has no `pdus`, `vcenter`, `virtualbox`, `installer` or `volumeGroup`, a machine no `uuid`, and a BMC no `lan`.',
  provenHarm:
    '`unharmed` also fails for [certain changes and additions](checks.md#unharmed-in-format-12), even if they do no harm.',
  boundaryChecks:
    'There is no check `reachable` or `exports`. `admits` takes no network, `takesOver` no list, and neither has `only`.',
  separatePoints: 'Checks have no `part`, and goals neither `repair` nor `minimumLoss`.',
  taskChecks: 'Checks have neither `after` nor `unharmed`.',
  feasibleChecks:
    'Two mistakes are accepted: `servedAt.shows` without a URL, which is ignored, and a `withstands` that begins with `fence-outage`, which fails.',
  sites:
    'A [`topology`](sites.md) has only `clock`, subnets, disks without names, and the `name`, `networks` and `number` of machines.',
  everySample:
    'A check is tried only where it says, and a takeover with one page and one client: the judge takes no [samples](judge.md#samples) of its own. A trial’s `always` is evaluated only during waits. Goals have no `keeps`.',
  widerState:
    "`state` has no comparisons such as `'> 0'`, and fewer keys for machines. It takes host names and firewall entries literally. The fault `kill` may remove storage that is in use. A selector has no alternatives such as `apache|httpd`.",
  oneJudge:
    "The [judge](judge.md) follows fewer timers and tries no scheduled jobs, and a student's own mounts and iSCSI logins are no clients. " +
    "Promises aren't repeated at later times. `served` passes for an error page, and for a server whose protocol no client speaks. " +
    '`servedAt` runs a `curl` that the student has replaced. ' +
    'What is not judged passes, unless the cluster is still reacting.',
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
    `The manual describes format ${LAB_FORMAT}. A lab keeps the rules of the \`format\` in its lab.yaml, or of format 1 if it names none. Every row with a higher number than that applies to it.`,
    table(['before format', 'affects', 'difference'], features.map(rowOf)),
    'What a row about the proof allows is still a warning (`warnings` in `--json`), and fails with `--strict`. The studio always enforces the demands of format 2.',
    `\`grading: ${LAB_FORMAT}\` grades a lab by that format's rules, and leaves the demands of the proof at those of \`format\`.`,
    '## Releases',
    "Formats 13, 12, 11, 10, 9 and 8 need at least Quorate 1.2.0, 1.1.0, 1.0.0, 0.13.0, 0.10.0 and 0.9.0 respectively. An earlier format N needs 0.N.0, but 0.1.0 doesn't know the field `format`.",
    "Seven corrections apply to labs of every format, but not to earlier results, which keep their grades. Since 0.13.0, the port of a configured `fence_kdump` device is no weakness. Since 1.0.0, `survives` fails while the cluster is still reacting. Since 1.2.0, the student's cached writes reach the disks before a trial begins. Writes during a trial can still be lost. Since 1.3.0, `fence_apc_snmp` switches only the first of several outlets, and a prepared cluster has a device for each. Also since 1.3.0, an fsync saves only its file, and no repair brings back what [two writers](simulated/storage.md#two-writers) have overwritten. DRBD's probe fails outside a clone since then too. From the same release on, up to ten unneeded ports on a machine don't fail the trial `weaknesses`.",
  ]);
}
