import { entryOf } from '../../../../kernel/records';
import { isCut } from '../../../../network/faults';
import { findInterface, hasCarrier, interfacesOf } from '../../../../network/interfaces';
import { setAttribute } from '../../../../pacemaker/attributes/attributes';
import { OCF } from '../../../../pacemaker/executor/agent';
import type { Actions, AgentProcess } from '../scripted';
import { marker } from './marker';

const NUMBERS = { multiplier: 1, repeat_count: 5, repeat_interval: 10, pktcnt_timeout: 5 };

const number = ({ parameters }: AgentProcess, name: keyof typeof NUMBERS) => Number(parameters[name] || NUMBERS[name]);

/** Every action begins with it, so wrong parameters fail even a stop. */
async function validate(run: AgentProcess): Promise<number> {
  await run.require('arping');
  if (!run.parameters.interface)
    await run.exit(OCF.notConfigured, 'Interface name (the interface parameter) is mandatory');
  for (const name of Object.keys(NUMBERS)) {
    const value = entryOf(run.parameters, name);
    if (value && !/^\d+$/.test(value)) await run.exit(OCF.notConfigured, `Invalid OCF_RESKEY_${name} [${value}]`);
  }
  return OCF.ok;
}

function publish({ process, parameters }: AgentProcess, value: string | null): void {
  const name = parameters.name || `ethmonitor-${parameters.interface}`;
  process.transact((world, { name: machine, pacemaker }) => {
    if (pacemaker) setAttribute(world, machine, pacemaker.nodeName, name, value);
  });
}

/** The link first; then, unless that is enough, whether any neighbour can be heard on it. */
async function works(run: AgentProcess): Promise<boolean> {
  const { world, machine } = run.process;
  const nic = findInterface(world, machine, run.parameters.interface ?? '');
  if (!nic?.up || !hasCarrier(world, nic)) {
    await run.log('NOTICE', 'link_status: DOWN');
    return false;
  }
  const { network } = nic;
  if (run.isTrue('link_status_only') || network === null) return true;
  const isHeard = Object.values(world.machines).some(
    (other) =>
      other.name !== machine.name &&
      other.power === 'running' &&
      !isCut(world, network, machine.name, other.name) &&
      interfacesOf(world, other).some((each) => each.network === network && each.up && each.plugged),
  );
  if (!isHeard) await run.process.sleep(number(run, 'pktcnt_timeout') * 1000);
  return isHeard;
}

/** A dead link is no failure of the resource: only the attribute tells of it. */
async function check(run: AgentProcess): Promise<number> {
  const name = run.process.env.OCF_RESOURCE_INSTANCE ?? 'default';
  for (let left = number(run, 'repeat_count'); left > 0; left--) {
    const began = run.process.world.now;
    if (await works(run)) {
      publish(run, String(number(run, 'multiplier')));
      return OCF.ok;
    }
    if (left === 1) break;
    await run.log('WARNING', `Monitoring of ${name} failed, ${left - 1} retries left.`);
    await run.process.sleep(Math.max(0, began + number(run, 'repeat_interval') * 1000 - run.process.world.now));
  }
  await run.log('ERROR', `Monitoring of ${name} failed.`);
  publish(run, '0');
  return OCF.ok;
}

async function monitor(run: AgentProcess): Promise<number> {
  await validate(run);
  return marker(run, 'ethmonitor').isSet ? check(run) : OCF.notRunning;
}

/** ocf:heartbeat:ethmonitor: the state of an interface, as a node attribute. */
export const actions: Actions = {
  async start(run) {
    await validate(run);
    marker(run, 'ethmonitor').set(true);
    return check(run);
  },
  async stop(run) {
    await validate(run);
    publish(run, null);
    marker(run, 'ethmonitor').set(false);
    return OCF.ok;
  },
  monitor,
  status: monitor,
  async 'validate-all'(run) {
    await validate(run);
    // The other actions treat a missing interface as a dead link.
    const name = run.parameters.interface ?? '';
    if (findInterface(run.process.world, run.process.machine, name)) return OCF.ok;
    return run.exit(OCF.notConfigured, `Interface ${name} does not exist`);
  },
};
