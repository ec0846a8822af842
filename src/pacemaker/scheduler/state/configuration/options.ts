import type { ClusterOptions } from '../../model/options';
import { INFINITY, parseScore } from '../../model/score';
import { isTrue, parseBoolean, readInterval } from '../../values/interval';
import type { Reader } from '../reader';
import { deprecated } from './deprecations';

/** The scores of red, yellow and green under the node health strategies that predefine them. */
const FIXED_HEALTH = {
  none: { red: 0, yellow: 0, green: 0 },
  'migrate-on-red': { red: -INFINITY, yellow: 0, green: 0 },
  'only-green': { red: -INFINITY, yellow: -INFINITY, green: 0 },
};

const SCORE = /^([+-]?(\d|infinity$)|(red|yellow|green)$)/i;

export function readOptions(reader: Reader, defaults?: ReadonlyMap<string, string>): ClusterOptions {
  const configured = reader.values(reader.section('crm_config'), 'cluster_property_set', {}, 'cib-bootstrap-options');

  /** Reads a cluster option. An invalid value is replaced by the default. */
  function option<T>(name: string, parse: (text: string) => T | null | undefined, fallback: T): T {
    const text = configured.get(name) ?? defaults?.get(name);
    if (text === undefined) return fallback;
    const value = parse(text) ?? null;
    if (value === null) {
      const message = `Using default value for cluster option '${name}' because '${text}' is invalid`;
      reader.reportProblem('error', 'cluster_option_value', message);
    }
    return value ?? fallback;
  }
  const flag = (name: string, fallback: boolean) => option(name, parseBoolean, fallback);
  const seconds = (name: string) => Math.floor(option(name, readInterval, 0) / 1000);
  const score = (name: string, fallback: number) =>
    option(name, (text) => (SCORE.test(text) ? parseScore(text) : null), fallback);
  const choice = <const T extends string>(name: string, ...choices: [T, ...T[]]): T =>
    option(name, (text) => choices.find((each) => each === text.toLowerCase()), choices[0]);

  const stonithEnabled = flag('stonith-enabled', true);
  const stonithAction = choice('stonith-action', 'reboot', 'off', 'poweroff');
  if (stonithAction === 'poweroff')
    reader.reportProblem('warning', 'unpack_config', deprecated("stonith-action of 'poweroff'", "'off'"));
  const { selfFencingPolicies, concurrentFencing } = reader.release.scheduler;
  const fencesItself = option('no-quorum-policy', (text) => selfFencingPolicies.includes(text.toLowerCase()), false);
  const policy = fencesItself ? 'suicide' : choice('no-quorum-policy', 'stop', 'freeze', 'ignore', 'demote');
  if (policy === 'suicide' && !stonithEnabled)
    reader.reportProblem('error', 'unpack_config', "Resetting no-quorum-policy to 'stop' because fencing is disabled");
  const { 'have-quorum': quorum, 'no-quorum-panic': lostQuorum } = reader.cib.attributes;
  const maySelfFence = stonithEnabled && (isTrue(quorum) || isTrue(lostQuorum));
  const health = choice('node-health-strategy', 'none', 'migrate-on-red', 'only-green', 'progressive', 'custom');

  return {
    configured,
    noQuorumPolicy: policy === 'suicide' && !maySelfFence ? 'stop' : policy,
    symmetricCluster: flag('symmetric-cluster', true),
    maintenanceMode: flag('maintenance-mode', false),
    startFailureIsFatal: flag('start-failure-is-fatal', true),
    enableStartupProbes: flag('enable-startup-probes', true),
    shutdownLock: flag('shutdown-lock', false),
    shutdownLockLimit: seconds('shutdown-lock-limit'),
    stonithEnabled,
    stonithAction: stonithAction === 'poweroff' ? 'off' : stonithAction,
    stonithTimeoutMs: option('stonith-timeout', readInterval, 60_000),
    haveWatchdog: flag('have-watchdog', false),
    concurrentFencing: flag('concurrent-fencing', concurrentFencing),
    startupFencing: flag('startup-fencing', true),
    priorityFencingDelay: seconds('priority-fencing-delay'),
    stopAllResources: flag('stop-all-resources', false),
    stopOrphanResources: flag('stop-orphan-resources', true),
    stopOrphanActions: flag('stop-orphan-actions', true),
    removeAfterStop: flag('remove-after-stop', false),
    nodeHealthStrategy: health,
    nodeHealthBase: score('node-health-base', 0),
    healthScores:
      health === 'progressive' || health === 'custom'
        ? {
            red: score('node-health-red', -INFINITY),
            yellow: score('node-health-yellow', 0),
            green: score('node-health-green', 0),
          }
        : FIXED_HEALTH[health],
    placementStrategy: choice('placement-strategy', 'default', 'utilization', 'minimal', 'balanced'),
  };
}
