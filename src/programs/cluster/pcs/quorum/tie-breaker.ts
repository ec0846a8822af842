/** With watchdogs alone, a node resets itself when it loses quorum. So exactly one side of an even split must keep it. */
import { enablementOf } from '../../../../machine/enablement';
import type { Machine } from '../../../../world/machine';
import { disksIn, readConfig } from '../../sbd/settings';
import type { Pcs } from '../context';
import type { CorosyncConf } from '../corosync-conf';
import { overridable } from '../reports';
import { isTrue } from '../text';

/** How the cluster uses sbd. pcs asks only the node on which it runs. */
export function sbdModeOf(machine: Machine): 'off' | 'diskless' | 'disk' {
  if (enablementOf(machine, 'sbd.service') !== 'enabled') return 'off';
  return disksIn(readConfig(machine).get('SBD_DEVICE') ?? '').length > 0 ? 'disk' : 'diskless';
}

const mayTie = (conf: CorosyncConf, nodes: number) =>
  nodes % 2 === 0 && conf.device === undefined && !isTrue(conf.quorumOptions.get('auto_tie_breaker') ?? '');

const reliesOnWatchdogs = (pcs: Pcs) =>
  !pcs.options.has('--corosync_conf') && sbdModeOf(pcs.process.machine) === 'diskless';

/** Switches auto_tie_breaker on if nothing else breaks a tie among that many nodes. Returns whether it did. */
export function breakTies(pcs: Pcs, conf: CorosyncConf, nodes = conf.nodes.length): boolean {
  if (!mayTie(conf, nodes)) return false;
  pcs.warn(
    'auto_tie_breaker quorum option will be enabled to make SBD fencing effective. Cluster has to be offline to be able to make this change.',
  );
  conf.setQuorumOptions(new Map([['auto_tie_breaker', '1']]));
  return true;
}

/** For a command that changes the votes. If it returns true, corosync must be stopped everywhere. */
export function keepSbdEffective(pcs: Pcs, conf: CorosyncConf, nodes?: number): boolean {
  return reliesOnWatchdogs(pcs) && breakTies(pcs, conf, nodes);
}

/** Sets quorum options, unless that takes away the tie breaker that sbd needs. */
export function setGuardedOptions(pcs: Pcs, conf: CorosyncConf, options: ReadonlyMap<string, string>): void {
  const wasSafe = !mayTie(conf, conf.nodes.length);
  conf.setQuorumOptions(options);
  if (
    pcs.profile.configuration.guardsTieBreaker &&
    wasSafe &&
    mayTie(conf, conf.nodes.length) &&
    reliesOnWatchdogs(pcs)
  )
    pcs.stopOnErrors(
      overridable('Unable to disable auto_tie_breaker, SBD fencing would have no effect', pcs.options.force),
    );
}
