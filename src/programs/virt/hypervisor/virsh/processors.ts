/** A domain's virtual processors, and where they may run. */
import { domainName } from '../../../../machine/domain';
import type { Machine } from '../../../../world/machine';
import type { Element } from '../../../../world/xml';
import { childNamed } from '../../../../xml/walk';
import { isOn } from '../domains';
import { attributesOf, childrenNamed, textOf } from '../libvirt/definition';
import { mustRun } from '../libvirt/domain';
import { cpusOf } from '../libvirt/domain-xml';
import { attempt, LibvirtError } from '../libvirt/errors';
import { cpuTimeMs, cpuTimes } from '../libvirt/usage';
import { type Commands, facts, lines, listing, numberOf, ofDomain } from './command';
import { cpuMap, cpuRanges, cpusIn, upTo } from './cpu-list';
import { scopedDefinition } from './definitions';

/** The host's processors that a thread may use: by its own pin, by the domain's `cpuset`, or else all. */
function affinityOf(host: Machine, definition: Element, pin: Element | undefined): number[] {
  const list = pin?.attributes.cpuset ?? attributesOf(definition, 'vcpu').cpuset;
  return list === undefined ? upTo(host.cpus) : cpusIn(list, host.cpus);
}

const pinsOf = (definition: Element, kind: string) => childrenNamed(childNamed(definition, 'cputune'), kind);

function vcpuAffinity(host: Machine, definition: Element, vcpu: number): number[] {
  const pin = pinsOf(definition, 'vcpupin').find(({ attributes }) => attributes.vcpu === String(vcpu));
  return affinityOf(host, definition, pin);
}

const vcpuInfo = ofDomain((guest, call) => {
  const { world, host } = call.libvirt;
  const definition = scopedDefinition(call, guest);
  const count = cpusOf(definition).current;
  const seconds = cpuTimeMs(world, guest) / count / 1000;

  const blocks = upTo(count).map((vcpu) => {
    const allowed = vcpuAffinity(host, definition, vcpu);
    const cpu = allowed[((guest.domainId ?? 0) + vcpu) % allowed.length] ?? 0;
    const affinity = call.args.has('pretty')
      ? `${cpuRanges(allowed)} (out of ${host.cpus})`
      : cpuMap(allowed, host.cpus);
    const state = isOn(guest)
      ? facts([
          ['CPU', String(cpu)],
          ['State', 'running'],
          ['CPU time', `${seconds.toFixed(1)}s`],
        ])
      : lines(['CPU:            N/A', 'State:          N/A', 'CPU time        N/A']);
    return facts([['VCPU', String(vcpu)]]) + state + facts([['CPU Affinity', affinity]]);
  });
  return blocks.join('\n');
});

const vcpuPins = ofDomain((guest, call) => {
  const definition = scopedDefinition(call, guest);
  const { maximum } = cpusOf(definition);
  const asked = numberOf(call.args, 'vcpu');
  if (asked !== undefined && asked >= maximum) {
    const scope = isOn(guest) && !call.args.has('config') ? 'live' : 'persistent';
    throw new LibvirtError(`vcpu ${asked} is out of range of ${scope} cpu count ${maximum}`);
  }

  const rows = (asked === undefined ? upTo(maximum) : [asked]).map((vcpu) => [
    String(vcpu),
    cpuRanges(vcpuAffinity(call.libvirt.host, definition, vcpu)),
  ]);
  return listing(call, ['VCPU', 'CPU Affinity'], rows);
});

const emulatorPin = ofDomain((guest, call) => {
  const definition = scopedDefinition(call, guest);
  const allowed = affinityOf(call.libvirt.host, definition, pinsOf(definition, 'emulatorpin')[0]);
  const heading = call.isQuiet ? [] : ['emulator: CPU Affinity', '-'.repeat(34)];
  return lines([...heading, `       *: ${cpuRanges(allowed)}`]);
});

const ioThreads = ofDomain((guest, call) => {
  const definition = scopedDefinition(call, guest);
  const rows = upTo(Number(textOf(definition, 'iothreads')) || 0).map((index) => {
    const id = String(index + 1);
    const pin = pinsOf(definition, 'iothreadpin').find(({ attributes }) => attributes.iothread === id);
    return [id, cpuRanges(affinityOf(call.libvirt.host, definition, pin))];
  });
  if (rows.length === 0) return { done: 'No IOThreads found for the domain' };
  return listing(call, ['IOThread ID', 'CPU Affinity'], rows);
});

/** With cgroups v2, libvirt knows only the total. */
const cpuStats = ofDomain(async (guest, { libvirt }) => {
  await attempt(`Failed to retrieve CPU statistics for domain '${domainName(guest)}'`, () => mustRun(guest));
  const { time, user, system } = cpuTimes(libvirt.world, guest);
  const rows = Object.entries({ cpu_time: time, user_time: user, system_time: system });
  return lines([
    'Total:',
    ...rows.map(([name, ns]) => `\t${name.padEnd(12)} ${(ns / 1e9).toFixed(9).padStart(19)} seconds`),
  ]);
});

export const processorCommands: Commands = {
  'cpu-stats <domain> [--total] [!--start <number>] [!--count <number>]  Show the processor time of a domain': cpuStats,
  "emulatorpin <domain> [!--cpulist <string>] [--config] [--live] [--current]  Show where a domain's emulator may run":
    emulatorPin,
  "iothreadinfo <domain> [--config] [--live] [--current]  Show where a domain's I/O threads may run": ioThreads,
  "vcpuinfo <domain> [--pretty]  Show the state of a domain's processors": vcpuInfo,
  "vcpupin <domain> [--vcpu <number>] [!--cpulist <string>] [--config] [--live] [--current]  Show where a domain's processors may run":
    vcpuPins,
};
