/** Which findings of the review explain a symptom. A broken rule alone is no cause: the scenario must have run into it. */
import type { Cause, CauseKind } from '../diagnosis';
import type { ReviewFinding, RuleId } from '../review';
import type { Flaw, StressSymptom } from './finding';

/** What happened in a scenario, as far as it decides whether a rule was involved. All names are machines or primitives. */
export interface Circumstances {
  readonly booted: readonly string[];
  readonly isolated: readonly string[];
  readonly unfenced: readonly string[];
  readonly killed: readonly string[];
  readonly failures: readonly { readonly resource: string; readonly machine: string }[];
  readonly hasLostQuorum: boolean;
  /** The primitives of the symptom's service, or the one that it names. */
  readonly resources: readonly string[];
}

type Kind = CauseKind | Flaw['kind'];

/** The rules that say the same as a diagnosed cause. */
const SAME = new Map<Kind, readonly RuleId[]>([
  ['fencing-disabled', ['fencing-disabled']],
  ['no-fence-device', ['no-fence-device']],
  ['watchdog-timeout', ['no-fence-device']],
  ['node-not-covered', ['node-not-covered']],
  ['device-unavailable', ['fence-device-disabled', 'fence-device-banned']],
  ['disabled', ['fence-device-disabled', 'disabled-dependency', 'all-stopped']],
  ['banned', ['fence-device-banned', 'leftover-ban', 'nowhere-to-run', 'no-failover']],
  ['unmanaged', ['maintenance-mode', 'node-maintenance', 'unmanaged']],
  ['standby', ['standby']],
  ['no-capacity', ['no-capacity']],
  ['missing-order', ['storage-not-ordered']],
  ['agent-missing', ['software-missing']],
  ['program-missing', ['software-missing']],
  ['fail-count', ['fail-count']],
  ['corosync-config', ['corosync-cannot-start', 'corosync-differs']],
  ['authkey', ['authkey-differs']],
  ['port-closed', ['port-closed']],
  ['system-id', ['no-system-id']],
  ['iscsi-acl', ['initiator-without-acl']],
  ['no-journal', ['gfs2-journals']],
  ['split-brain', ['drbd-disconnected']],
  ['drbd-standalone', ['drbd-disconnected']],
  ['no-monitor', ['no-monitor', 'role-not-monitored']],
  ['rare-monitor', ['rare-monitor']],
  ['not-enabled', ['cluster-partly-enabled']],
  ['no-wait-for-all', ['no-wait-for-all']],
  ['quorum-ignored', ['quorum-ignored']],
  ['short-timeout', ['short-timeout']],
]);

const LOST_DISK: readonly RuleId[] = [
  'target-disabled',
  'manual-login',
  'initiator-without-acl',
  'target-not-saved',
  'target-not-restored',
  'volatile-storage',
];

/** The rules that can lie behind a diagnosed cause. */
const DEEPER = new Map<Kind, readonly RuleId[]>([
  ['node-not-covered', ['fence-level']],
  ['banned', ['attribute-not-maintained']],
  ['agent-failed', ['unit-masked', 'software-missing']],
  ['agent-missing', ['unit-masked']],
  ['active-twice', ['unit-enabled']],
  ['port-closed', ['firewall-not-permanent']],
  ['no-quorum', ['node-holds-quorum', 'node-offline', 'quorum-device-down']],
  ['even-split', ['node-holds-quorum', 'quorum-device-down']],
  ['cluster-stopped', ['corosync-differs', 'authkey-differs', 'shutdown-lock']],
  ['corosync-config', ['address-not-permanent']],
  ['no-such-address', ['maintenance-mode']],
  ['no-address', ['address-not-permanent']],
  ['no-volume-group', ['disk-not-in-devices-file', ...LOST_DISK]],
  ['no-device', LOST_DISK],
  ['no-filesystem', LOST_DISK],
  ['not-listening', ['target-not-saved', 'target-not-restored']],
]);

/** Rules about what a machine is like after its next boot. */
const AT_BOOT = /^(.*-not-permanent|manual-login|target-not-.*|volatile-storage)$/;

/** Findings that name other machines than the cause does: the node to be fenced, the absent one, the server, a peer. */
const ELSEWHERE =
  /^(fence-device-.*|node-holds-quorum|node-offline|quorum-device-down|target-.*|volatile-storage|.*-differs)$/;

const overlaps = (some: readonly string[] = [], others: readonly string[] = []) =>
  some.some((each) => others.includes(each));

function concerns(finding: ReviewFinding, cause: Cause | Flaw, booted: readonly string[]): boolean {
  const { rule, key, resources, machines } = finding;
  const { resource, machine } = 'look' in cause ? cause : { resource: undefined, machine: undefined };
  if (AT_BOOT.test(rule) && !overlaps(machines, booted)) return false;
  // The subjects of these are a constraint and a port, which the cause has only in its text.
  if (/^(leftover-ban|port-closed|firewall-not-permanent)$/.test(rule))
    if (!cause.text.en.includes(` ${key.slice(rule.length + 1).replace(/@.*/, '')}`)) return false;
  // Maintenance explains a virtual IP that is gone, but not a fence device's wrong address.
  if (cause.kind === 'no-such-address' && resource !== undefined) return false;
  const isElsewhere = ELSEWHERE.test(rule) && cause.kind !== 'cluster-stopped';
  return (
    (resource === undefined || !resources || resources.includes(resource)) &&
    (machine === undefined || !machines || machines.includes(machine) || isElsewhere)
  );
}

/** The finding that says the same as a cause, or with `isDeeper` the one that brought it about. */
export function findingBehind(
  cause: Cause | Flaw,
  findings: readonly ReviewFinding[],
  { booted, resources }: Pick<Circumstances, 'booted' | 'resources'>,
): { finding: ReviewFinding; isDeeper: boolean } | undefined {
  // A flaw names no resource, and is about the symptom's.
  const isAbout = (each: ReviewFinding) => 'look' in cause || !each.resources || overlaps(each.resources, resources);
  const first = (rules: readonly RuleId[] = []) =>
    rules
      .flatMap((rule) => findings.filter((each) => each.rule === rule))
      .find((each) => isAbout(each) && concerns(each, cause, booted));
  const [same, deeper] = [first(SAME.get(cause.kind)), first(DEEPER.get(cause.kind))];
  const finding = same ?? deeper;
  return finding && { finding, isDeeper: !same };
}

const machinesOf = (symptom: StressSymptom): readonly string[] =>
  'machines' in symptom ? (symptom.machines ?? []) : 'machine' in symptom ? [symptom.machine] : [];

/** Whether a finding explains a symptom for which the diagnosis has found nothing definite. */
export function explains(finding: ReviewFinding, symptom: StressSymptom, seen: Circumstances): boolean {
  const { kind } = symptom;
  const isOutage = kind === 'not-running' || kind === 'not-recovered';
  const isDouble = kind === 'active-twice';
  const onMachine = overlaps(finding.machines, machinesOf(symptom));
  const onResource = overlaps(finding.resources, seen.resources);
  const wasKilled = overlaps(finding.resources, seen.killed);
  const hasBooted = overlaps(finding.machines, seen.booted);
  switch (finding.rule) {
    case 'node-not-covered':
    case 'fence-level':
    case 'fence-device-disabled':
    case 'fence-device-banned':
    case 'fence-timeout':
      return kind === 'not-fenced' ? onMachine : isOutage && overlaps(finding.machines, seen.unfenced);
    case 'fence-device-pretends':
    case 'sbd-without-watchdog':
    case 'watchdog-timeout':
      return isDouble && onMachine;
    case 'fencing-not-required':
      return isDouble && onResource;
    case 'failure-ignored':
    case 'failure-not-recovered':
    case 'role-not-monitored':
      return (isOutage || kind === 'unreachable') && wasKilled;
    case 'maintenance-mode':
      return kind === 'not-fenced' || kind === 'not-recovered' || (kind === 'unreachable' && seen.killed.length > 0);
    case 'software-missing':
    case 'unit-masked':
    case 'no-system-id':
    case 'disk-not-in-devices-file':
      return (
        (isOutage || kind === 'cannot-stop' || kind === 'not-rejoined') &&
        seen.failures.some(
          ({ resource, machine }) => finding.resources?.includes(resource) && finding.machines?.includes(machine),
        )
      );
    case 'needless-fencing':
      return kind === 'healthy-node-fenced' && wasKilled;
    case 'no-wait-for-all':
      // A node that is cut off boots, gains quorum alone, and can't reach the others' fence devices.
      return (
        kind === 'not-fenced' && overlaps(seen.booted, seen.isolated) && !overlaps(seen.isolated, machinesOf(symptom))
      );
    case 'quorum-ignored':
      return kind === 'not-fenced' && seen.isolated.length > 0 && !overlaps(seen.isolated, machinesOf(symptom));
    case 'node-holds-quorum':
      if (kind === 'not-fenced') return !onMachine && overlaps(finding.machines, seen.isolated);
      return seen.hasLostQuorum && (kind === 'disturbed' || kind === 'not-rejoined') && onMachine;
    case 'node-offline':
      return (kind === 'not-fenced' && onMachine) || (kind === 'disturbed' && seen.hasLostQuorum);
    case 'node-unhealthy':
      // An unhealthy node may not use fence devices either.
      if (kind === 'not-fenced') return finding.machines?.some((name) => name !== symptom.machine) === true;
      return isOutage && seen.unfenced.length === 0;
    case 'shutdown-lock':
    case 'nowhere-to-run':
      return kind === 'not-running' && onResource;
    case 'no-capacity':
      return isOutage && onResource && seen.unfenced.length === 0;
    case 'leftover-ban':
      return isOutage && onResource && finding.text.en.includes('(Promoted)');
    case 'clone-not-interleaved':
      return kind === 'disturbed' && !seen.hasLostQuorum;
    case 'unit-enabled':
    case 'mount-at-boot':
    case 'volume-autoactivation':
      return (
        hasBooted &&
        (isDouble ||
          (kind === 'disturbed' && onResource) ||
          (kind === 'not-rejoined' && onMachine && finding.rule === 'mount-at-boot'))
      );
    case 'corosync-cannot-start':
    case 'corosync-differs':
    case 'authkey-differs':
    case 'address-not-permanent':
      return kind === 'not-rejoined' && onMachine;
    case 'drbd-disconnected':
      return kind === 'lost-writes' || (kind === 'wrong-answer' && symptom.problem.kind === 'other-content');
    case 'export-admits-no-client':
      return onResource && kind === 'wrong-answer' && symptom.problem.kind === 'no-export';
    default:
      return false;
  }
}
