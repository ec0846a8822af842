import { record } from '../kernel/history';
import { entryOf } from '../kernel/records';
import { hypervisorOf, startProblem } from '../machine/domain';
import { checkLoadLater, settleLoad } from '../machine/load-average';
import { setPowerCord, setPowerCords } from '../machine/mains';
import { crash, pause, powerOff, powerOn, requestShutdown, reset, resume, stall } from '../machine/power';
import { addFault, cutBetween, removeFault, removeFaults } from '../network/faults';
import { setCable } from '../network/links';
import { powerCordsOf } from '../network/rack';
import type { World } from '../world/world';
import { changeDisk } from './disk';
import type { Fault, FaultOf } from './fault';
import { expandPreset } from './presets';
import { signalProcesses } from './processes';
import { repairsOf } from './standing';

/** Applies a fault to a draft world. Returns null on success, or else the reason, such as an unknown machine. */
export function injectFault(world: World, fault: Fault): string | null {
  const problem = apply(world, fault);
  // A preset is noted as the faults that it consists of.
  if (problem === null && fault.kind !== 'preset') world.lab?.injected?.push({ at: world.now, fault });
  return problem;
}

function apply(world: World, fault: Fault): string | null {
  const unknown = machinesOf(fault).find((name) => !entryOf(world.machines, name));
  if (unknown !== undefined) return `there is no machine ${unknown}`;
  if ('network' in fault && fault.network !== undefined && !entryOf(world.networks, fault.network))
    return `there is no network ${fault.network}`;
  switch (fault.kind) {
    case 'power':
      return changePower(world, fault);
    case 'cable':
      return changeCable(world, fault);
    case 'cord':
      return changeCord(world, fault);
    case 'link':
      if (fault.from === fault.to) return `there is no link from ${fault.from} to itself`;
      changeLink(world, fault);
      return null;
    case 'split':
      split(world, fault);
      return null;
    case 'process':
      return signalProcesses(world, fault);
    case 'disk': {
      const problem = changeDisk(world, fault);
      if (problem === null) record(world, 'fault.disk', fault.machine, { action: fault.action });
      return problem;
    }
    case 'fence':
      changeFencing(world, fault);
      return null;
    case 'load':
      changeLoad(world, fault);
      return null;
    case 'preset':
      return expandPreset(world, fault).reduce<string | null>(
        (problem, each) => problem ?? injectFault(world, each),
        null,
      );
    case 'heal':
      removeFaults(world);
      for (const each of repairsOf(world)) apply(world, each);
      return null;
  }
}

export function machinesOf(fault: Fault): string[] {
  if (fault.kind === 'link') return fault.to === undefined ? [fault.from] : [fault.from, fault.to];
  if (fault.kind === 'split') return fault.island;
  return 'machine' in fault && fault.machine !== undefined ? [fault.machine] : [];
}

function changePower(world: World, { machine, action }: FaultOf<'power'>): string | null {
  const { power } = entryOf(world.machines, machine) ?? {};
  switch (action) {
    case 'on':
      setPowerCords(world, machine, true);
      return switchOn(world, machine);
    case 'off':
      setPowerCords(world, machine, false);
      powerOff(world, machine);
      return null;
    case 'reset':
      reset(world, machine);
      return null;
    case 'crash':
      crash(world, machine);
      return null;
    case 'shutdown':
      requestShutdown(world, machine, 'poweroff');
      return null;
    case 'reboot':
      requestShutdown(world, machine, 'reboot');
      return null;
    case 'freeze':
      stall(world, machine);
      return power === 'running' || power === 'paused' ? null : `${machine} isn't running`;
    case 'pause':
      pause(world, machine);
      return power === 'off' || power === 'crashed' ? `${machine} isn't running` : null;
    case 'thaw':
      resume(world, machine);
      return null;
  }
}

/** Powering on a guest has the same preconditions as `virsh start`. */
function switchOn(world: World, name: string): string | null {
  const [host, guest] = [hypervisorOf(world), entryOf(world.machines, name)];
  const problem = host && guest?.disk && guest.domainId === undefined && startProblem(world, host, guest);
  if (!problem) powerOn(world, name);
  return problem || null;
}

function changeCable(world: World, { machine, nic, plugged }: FaultOf<'cable'>): string | null {
  if (!entryOf(world.machines, machine)?.network.nics.some(({ name, kind }) => name === nic && !kind))
    return `${machine} has no NIC ${nic}`;
  setCable(world, machine, nic, plugged);
  return null;
}

function changeCord(world: World, { machine, pdu, plugged }: FaultOf<'cord'>): string | null {
  if (!powerCordsOf(world, machine).some((cord) => cord.pdu === pdu))
    return `${machine} has no cord to a PDU at ${pdu}`;

  record(world, 'fault.cord', machine, { pdu, plugged });
  setPowerCord(world, machine, pdu, plugged);
  return null;
}

/** Replaces the faults between the same two machines. A one-way fault leaves one in the other direction in place. */
function changeLink(world: World, fault: FaultOf<'link'>): void {
  const { from, to = null, oneWay = false, cut = false, loss = 0, delay = 0, flap } = fault;
  const ends = [from, to];
  const replaced = world.faults.filter((each) => {
    if (fault.network !== undefined && each.network !== fault.network) return false;
    if (!ends.includes(each.from) || !ends.includes(each.to) || (to !== null && each.from === each.to)) return false;
    return !oneWay || each.bothWays || each.from === from;
  });
  for (const { id } of replaced) removeFault(world, id);
  const rule = { network: fault.network ?? null, from, to, bothWays: !oneWay };
  if (cut || loss === 100) addFault(world, rule);
  else if (flap) {
    const flaps = { downMs: Math.round(flap.down * 1000), upMs: Math.round(flap.up * 1000) };
    addFault(world, { ...rule, flaps });
  } else if (loss > 0 || delay > 0) {
    const lossy = loss > 0 ? { lossPercent: loss } : {};
    addFault(world, { ...rule, verdict: 'delay', delayMs: Math.round(delay), ...lossy });
  }
}

function split(world: World, { network, island }: FaultOf<'split'>): void {
  const attached = Object.values(world.machines).filter(
    (machine) =>
      machine.kind === 'guest' && machine.network.nics.some((nic) => network === undefined || nic.network === network),
  );
  const rest = attached.map(({ name }) => name).filter((name) => !island.includes(name));
  removeFaults(world, network);
  cutBetween(world, [island, rest], network ?? null);
}

function changeFencing(world: World, { machine: name, state }: FaultOf<'fence'>): void {
  const machine = entryOf(world.machines, name);
  if (!machine) return;
  record(world, 'fault.fence', name, { state });
  if (state === 'works') delete machine.powerControl;
  else machine.powerControl = state;
}

function changeLoad(world: World, { machine: name, average }: FaultOf<'load'>): void {
  const machine = entryOf(world.machines, name);
  if (!machine) return;
  record(world, 'fault.load', name, { average });

  settleLoad(world, machine);
  if (average === 0) delete machine.load;
  else machine.load = average;
  checkLoadLater(world, machine);
}
