import type { EventHandlers } from '../kernel/events';
import { logTo } from '../machine/log';
import type { ServiceTable } from '../machine/service';
import { endAlert } from './alerts/send';
import { writeDampened } from './attributes/attributes';
import { writeCib } from './cib/write';
import { deleteHistory, dispatch } from './controller/action';
import { onAttributeChange, onCibChange } from './controller/changes';
import { decideElection, onDcTimeout, writeClusterProperties } from './controller/election';
import { onFencingResult } from './controller/fencing';
import { joinMembers } from './controller/join';
import { checkLiveness, daemonSuspended, requiringDaemons } from './controller/liveness';
import { failOverdueActions } from './controller/lost-actions';
import { cancelDaemonEvents, onCorosyncChange } from './controller/membership';
import { onOperationResult } from './controller/results';
import { beginShutdown, continueShutdown } from './controller/shutdown';
import { finishStalledJoin } from './controller/stalled-join';
import { continueStartup, daemonCommands, forgetDaemons, startDaemons } from './controller/startup';
import { daemonKilled, outlivePacemakerd, reconnect, trackDaemons } from './controller/subdaemons';
import { checkLoad } from './controller/throttle';
import { decide, recheck } from './controller/transition';
import type { Agents } from './executor/agent';
import { endDelay, finishOperation, repeatOperation } from './executor/executor';
import { unlessSteady } from './executor/steady';
import { configurationChanged, fencerHandlers, onFencerRingChange } from './fencer/handlers';
import { hasPacemaker } from './peers';

/** Exit status of pacemakerd when corosync doesn't answer. */
const NO_CLUSTER = 102;

/** The simulated behavior of pacemaker.service. */
export const services: ServiceTable = {
  'pacemaker.service': {
    start(world, machine, pid) {
      if (!machine.corosync) {
        logTo(world, machine, {
          identifier: 'pacemakerd',
          priority: 2,
          message: ' crit: Could not connect to Corosync CMAP: CS_ERR_LIBRARY',
          unit: 'pacemaker.service',
          pid,
        });
        return { kind: 'failed', status: NO_CLUSTER, after: 100 };
      }
      if (machine.pacemaker?.remote) return { kind: 'failed', status: 1, after: 100 };
      if (hasPacemaker(machine)) trackDaemons(world, machine, pid);
      else startDaemons(world, machine, pid);
      return { kind: 'starting', readyAfter: 20 };
    },
    stop(world, machine) {
      if (!hasPacemaker(machine) || machine.pacemaker.remote) return 0;
      beginShutdown(world, machine);
      return 'asynchronous';
    },
    children: daemonCommands,
    childEnded: daemonKilled,
    suspended: daemonSuspended,
    ended(world, machine, how) {
      if (machine.pacemaker?.remote || (how.kind === 'signal' && outlivePacemakerd(machine))) return;
      cancelDaemonEvents(world, machine.name);
      forgetDaemons(machine);
    },
  },
};

/** Creates the handlers of all Pacemaker events, which run the given agents. */
export function pacemakerHandlers(agents: Agents): EventHandlers {
  return {
    'corosync.announce': (world, { machine, change }) => {
      onCorosyncChange(world, machine, change);
      onFencerRingChange(world, machine);
    },
    'pacemaker.startup': continueStartup,
    'pacemaker.dc-timeout': onDcTimeout,
    'pacemaker.election': decideElection,
    'pacemaker.ruler': writeClusterProperties,
    'pacemaker.join': joinMembers,
    'pacemaker.stalled-join': finishStalledJoin,
    'pacemaker.scheduler': requiringDaemons(['controld', 'based', 'schedulerd'], decide),
    'pacemaker.recheck': recheck,
    'pacemaker.cib-changed': (world, payload) => {
      if (payload.configuration) configurationChanged(world, payload.machine);
      onCibChange(world, payload);
    },
    'pacemaker.cib-store': writeCib,
    'pacemaker.attribute-changed': onAttributeChange,
    'pacemaker.dispatch': requiringDaemons(['controld', 'execd'], (world, payload) => dispatch(world, payload, agents)),
    'pacemaker.operation': requiringDaemons(['controld', 'execd'], (world, payload) =>
      finishOperation(world, payload, agents.find, deleteHistory),
    ),
    'pacemaker.recurring': unlessSteady(
      requiringDaemons(['controld', 'execd'], (world, payload) => repeatOperation(world, payload, agents.find)),
    ),
    'pacemaker.start-delay': requiringDaemons(['controld', 'execd'], (world, payload) =>
      endDelay(world, payload, agents.find),
    ),
    'pacemaker.action-timer': requiringDaemons(['controld'], (world, payload) =>
      failOverdueActions(world, payload, agents),
    ),
    'attrd.write': writeDampened,
    'pacemaker.result': onOperationResult,
    'pacemaker.stop': continueShutdown,
    'pacemaker.reconnect': reconnect,
    'pacemaker.alert-timeout': endAlert,
    'pacemakerd.liveness': checkLiveness,
    'fencer.notice': onFencingResult,
    'machine.load': checkLoad,
    ...fencerHandlers(agents),
  };
}
