import { schedule } from '../../kernel/events';
import { setEntry } from '../../kernel/records';
import { lookup } from '../../machine/files';
import { machineZone } from '../../machine/localtime';
import { strftimeExtended } from '../../machine/strftime';
import { addProcess } from '../../machine/systemd/processes';
import type { World } from '../../world/world';
import { liveCib } from '../cib/live';
import { hasPacemaker, type PacemakerMachine } from '../peers';
import { releaseOf } from '../release/profile';
import { unixMs } from '../time';
import { type AlertKind, type ConfiguredAlert, configuredAlerts } from './configured';

declare module '../../kernel/events' {
  interface EventMap {
    /** An alert agent's timeout has expired. */
    'pacemaker.alert-timeout': { machine: string; sequence: string };
  }
}

const UNIT = 'pacemaker.service';
const SEQUENCE = 'CRM_alert_node_sequence';

/**
 * Runs the alert agents configured for an event, as hacluster on this machine. `facts` holds the event's variables
 * without their `CRM_alert_` prefix.
 */
export function sendAlert(
  world: World,
  machine: PacemakerMachine,
  kind: AlertKind,
  facts: Readonly<Record<string, string | number>>,
): void {
  const cib = liveCib(machine);
  if (!cib) return;
  const attribute = facts.attribute_name === undefined ? null : String(facts.attribute_name);
  const alerts = configuredAlerts(cib, kind, attribute);
  if (alerts.length === 0) return;
  machine.pacemaker.alerts = (machine.pacemaker.alerts ?? 0) + 1;
  for (const alert of alerts) run(world, machine, alert, { kind, ...facts });
}

function run(
  world: World,
  machine: PacemakerMachine,
  alert: ConfiguredAlert,
  facts: Readonly<Record<string, string | number>>,
): void {
  const file = lookup(machine, alert.path);
  if (file?.kind !== 'file' || (file.mode & 0o111) === 0) return;
  const sequence = String(machine.pacemaker.alerts ?? 0);
  const now = unixMs(world);
  const variables: Record<string, string> = {
    version: releaseOf(world).version,
    node_sequence: sequence,
    timestamp: strftimeExtended(alert.timestampFormat, now, machineZone(machine)),
    timestamp_epoch: String(Math.floor(now / 1000)),
    timestamp_usec: String((now % 1000) * 1000),
  };
  if (alert.recipient !== null) variables.recipient = alert.recipient;
  for (const [name, value] of Object.entries(facts)) setEntry(variables, name, String(value));
  const pid = addProcess(world, machine, {
    command: alert.path,
    unit: UNIT,
    ppid: machine.pacemaker.daemons.execd,
  });
  const record = machine.processes[pid];
  if (!record) return;
  record.execute = {
    unit: UNIT,
    argv: [alert.path],
    env: { PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin', ...alert.options, ...prefixed(variables) },
    cwd: '/var/lib/pacemaker/cores',
    user: 'hacluster',
  };
  const timeout = { machine: machine.name, sequence };
  schedule(world, alert.timeoutMs, 'pacemaker.alert-timeout', timeout, { machine: machine.name });
}

/** Exports each variable with the `CRM_alert_` prefix and with the legacy `CRM_notify_` prefix. */
function prefixed(variables: Readonly<Record<string, string>>): Record<string, string> {
  const environment: Record<string, string> = {};
  for (const [name, value] of Object.entries(variables)) {
    environment[`CRM_alert_${name}`] = value;
    environment[`CRM_notify_${name}`] = value;
  }
  return environment;
}

/** Kills the remaining processes of an alert that timed out. */
export function endAlert(world: World, payload: { machine: string; sequence: string }): void {
  const machine = world.machines[payload.machine];
  if (!hasPacemaker(machine)) return;
  for (const process of Object.values(machine.processes))
    if (process.execute?.env[SEQUENCE] === payload.sequence) process.signals = ['KILL'];
}
