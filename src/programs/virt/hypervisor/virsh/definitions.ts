import { domainName } from '../../../../machine/domain';
import { removeFileIfThere } from '../../../../machine/files';
import type { Machine } from '../../../../world/machine';
import type { Element } from '../../../../world/xml';
import { isOn } from '../domains';
import { drop, parseDefinition, part, textOf } from '../libvirt/definition';
import { disksOf } from '../libvirt/devices';
import {
  defineDomain,
  findDomain,
  isPersistent,
  mustRun,
  onDomain,
  type Site,
  setAutostart,
  setConfig,
  setLive,
  undefineDomain,
} from '../libvirt/domain';
import { cpusOf, definitionOf, memoryOf, presentDefinition } from '../libvirt/domain-xml';
import { attempt, invalid, LibvirtError } from '../libvirt/errors';
import { poolWith } from '../libvirt/pool';
import {
  type Call,
  type Command,
  type Commands,
  done,
  exclusive,
  fileText,
  lines,
  ofDomain,
  scaled,
  scopeOf,
} from './command';
import { dump, edit } from './xml';

/** Changes the definitions that a call means, all or none. Throws LibvirtError. */
export function redefine(
  { libvirt, args }: Call,
  guest: Machine,
  change: (definition: Element, which: 'live' | 'config', site: Site) => void,
): void {
  const scope = scopeOf(args, isOn(guest));
  if (scope.includes('live')) mustRun(guest);
  if (scope.includes('config') && !isPersistent(guest))
    throw invalid('transient domains do not have any persistent config');
  onDomain(libvirt, guest.name, (site) => {
    for (const which of scope) {
      const definition = definitionOf(site.host, site.guest, which);
      change(definition, which, site);
      (which === 'live' ? setLive : setConfig)(site, definition);
    }
  });
}

/** The definition that a call asks about. */
export function askedDefinition({ libvirt, args }: Call, guest: Machine): Element {
  return args.has('inactive') || args.has('config')
    ? definitionOf(libvirt.host, guest, 'config')
    : presentDefinition(libvirt.world, libvirt.host, guest);
}

/** Like `askedDefinition`, for the commands that take `--live`, `--config` or `--current`. */
export function scopedDefinition(call: Call, guest: Machine): Element {
  exclusive(call.args, 'current', 'live', 'config');
  if (call.args.has('live')) mustRun(guest);
  return askedDefinition(call, guest);
}

const defineText = ({ libvirt }: Call, text: string) =>
  libvirt.transact((world, host) => domainName(defineDomain(world, host, parseDefinition(text, 'domain')).guest));

const define: Command = async (call) => {
  const path = call.args.get('file');
  const text = fileText(call.process, path);
  const name = await attempt(`Failed to define domain from ${path}`, () => defineText(call, text));
  return done(`Domain '${name}' defined from ${path}`);
};

const editDomain = ofDomain(async (guest, call) => {
  const name = domainName(guest);
  const read = () => definitionOf(call.libvirt.host, findDomain(call.libvirt.world, name), 'config');
  const isChanged = await edit(call.process, read, (text) => defineText(call, text));
  return done(`Domain '${name}' XML configuration ${isChanged ? 'edited' : 'not changed'}.`);
});

const undefine = ofDomain(async (guest, { process, libvirt, args }) => {
  const { name, snapshots } = guest;
  const named = args.value('storage')?.split(',') ?? [];
  const disks = disksOf(definitionOf(libvirt.host, guest)).filter(
    ({ target, source }) => args.has('remove-all-storage') || named.includes(target) || named.includes(source),
  );
  const unknown = named.find((key) => !disks.some(({ target, source }) => key === target || key === source));
  if (guest.saved && !args.has('managed-save'))
    throw new LibvirtError('Refusing to undefine while domain managed save image exists');
  if (disks.length > 0 && isOn(guest))
    throw new LibvirtError('Storage volume deletion is supported only on stopped domains');
  if (unknown !== undefined) throw new LibvirtError(`Volume '${unknown}' was not found in domain's definition.\n`);
  const managed = disks.filter(({ source }) => poolWith(libvirt.host, source));
  for (const { target, source } of disks.filter((disk) => !managed.includes(disk)))
    await process.stderr.write(
      `error: Storage volume '${target}'(${source}) is not managed by libvirt. Remove it manually.\n\n`,
    );
  await attempt(`Failed to undefine domain '${domainName(guest)}'`, () => {
    if (!isPersistent(guest)) throw invalid('cannot undefine transient domain');
    if (!isOn(guest) && snapshots.length > 0 && !args.has('snapshots-metadata'))
      throw invalid(`cannot delete inactive domain with ${snapshots.length} snapshots`);
    onDomain(libvirt, name, (site) => {
      undefineDomain(site);
      for (const { source } of managed) removeFileIfThere(site.host, source, site.world.epoch + site.world.now);
    });
  });
  return {
    done: lines([
      `Domain '${domainName(guest)}' has been undefined`,
      ...managed.map(({ target, source }) => `Volume '${target}'(${source}) removed.`),
    ]),
  };
});

const rename = ofDomain((guest, { libvirt, args }) => {
  const name = args.get('new-name');
  if (isOn(guest)) throw invalid('cannot rename active domain');
  if (guest.saved) throw invalid("domain with a managed saved state can't be renamed");
  if (guest.snapshots.length > 0) throw invalid('cannot rename domain with snapshots');
  if (Object.hasOwn(libvirt.world.machines, name)) throw invalid(`domain with name '${name}' already exists`);
  onDomain(libvirt, guest.name, (site) => {
    const definition = definitionOf(site.host, guest);
    part(definition, 'name').text = name;
    undefineDomain(site);
    setAutostart(defineDomain(site.world, site.host, definition), guest.autostart);
  });
  return done('Domain successfully renamed');
});

const describe = ofDomain((guest, call) => {
  const what = call.args.has('title') ? 'title' : 'description';
  const text = call.args.rest.join(' ');
  if (call.args.rest.length === 0)
    return textOf(askedDefinition(call, guest), what) || { done: `No ${what} for domain: ${domainName(guest)}` };
  redefine(call, guest, (definition) => {
    drop(definition, what);
    if (text) part(definition, what).text = text;
  });
  return { done: `Domain ${what} updated successfully` };
});

const setMemory = (name: 'memory' | 'currentMemory') =>
  ofDomain((guest, call) => {
    const size = Math.ceil(scaled(call.args, 'size') / 1024);
    redefine(call, guest, (definition, which) => {
      if (name === 'memory' && which === 'live')
        throw new LibvirtError(
          'Unable to change MaxMemorySize',
          invalid('cannot resize the maximum memory on an active domain').message,
        );
      if (name !== 'memory' && size > memoryOf(definition, 'memory'))
        throw new LibvirtError('invalid argument: cannot set memory higher than max memory');
      part(definition, name).text = String(size);
    });
    return '';
  });

const setCpus = ofDomain((guest, call) => {
  const text = call.args.get('count');
  const count = Number(text);
  if (!/^\d{1,9}$/.test(text))
    throw new LibvirtError(`Numeric value '${text}' for <count> option is malformed or out of range`);
  if (count === 0) throw new LibvirtError("Can't set 0 processors for a VM");
  if (call.args.has('maximum') && !call.args.has('config'))
    throw new LibvirtError('Option --config is required by option --maximum');
  exclusive(call.args, 'maximum', 'live');
  redefine(call, guest, (definition, which) => {
    const before = cpusOf(definition);
    const [maximum, current] = call.args.has('maximum')
      ? [count, Math.min(count, before.current)]
      : [before.maximum, count];
    if (current > maximum)
      throw new LibvirtError(
        `invalid argument: requested vcpus is greater than max allowable vcpus for the ${which === 'live' ? which : 'persistent'} domain: ${count} > ${maximum}`,
      );
    Object.assign(part(definition, 'vcpu'), {
      text: String(maximum),
      attributes: current < maximum ? { current: String(current) } : {},
    });
  });
  return '';
});

const SCOPE = '[--config] [--live] [--current]';

export const definitionCommands: Commands = {
  'define <file> [--validate]  Make a domain from a file, without starting it': define,
  'desc <domain> [--live] [--config] [--current] [--title] [!--edit] [[--new-desc] <string>]...  Show or set what is noted about a domain':
    describe,
  'domrename <domain> <new-name>  Give a domain that is off another name': rename,
  'dumpxml <domain> [--inactive] [--security-info] [~--update-cpu] [~--migratable] [--xpath <string>] [--wrap]  Show the definition of a domain':
    ofDomain((guest, call) => dump(askedDefinition(call, guest), call.args)),
  'edit <domain> [--skip-validate]  Change what a domain is started from': editDomain,
  [`setmaxmem <domain> <size> ${SCOPE}  Set the memory that a domain may have`]: setMemory('memory'),
  [`setmem <domain> <size> ${SCOPE}  Set the memory that a domain has`]: setMemory('currentMemory'),
  [`setvcpus <domain> <count> [--maximum] ${SCOPE} [!--guest] [~--hotpluggable]  Set the number of its processors`]:
    setCpus,
  'undefine <domain> [--managed-save] [--storage <string>] [--remove-all-storage] [--delete-storage-volume-snapshots] [--wipe-storage] [--snapshots-metadata] [--checkpoints-metadata] [--nvram] [--keep-nvram] [--tpm] [--keep-tpm]  Forget a domain':
    undefine,
};
