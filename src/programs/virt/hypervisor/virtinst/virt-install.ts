import { recover } from '../../../../kernel/expected-errors';
import { entryOf } from '../../../../kernel/records';
import { baseName, exists, parentPath } from '../../../../machine/files';
import type { Process } from '../../../../shell/process';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';
import type { Element } from '../../../../world/xml';
import { formatXml, LIBXML2 } from '../../../../xml/format';
import { element } from '../../../../xml/new';
import type { ParsedArgs } from '../../../kit/options';
import { absolute } from '../../../system/coreutils/common';
import { customize } from '../guestfs/customize';
import { changeImage, contentsOf, freeName, writeImage } from '../images';
import { connect } from '../libvirt/connect';
import type { Connection } from '../libvirt/connection';
import { part, textOf } from '../libvirt/definition';
import { interfaceElement } from '../libvirt/devices';
import { defineDomain, setAutostart, tryStart, undefineDomain } from '../libvirt/domain';
import { newDomain } from '../libvirt/domain-xml';
import { LibvirtError, onFiles } from '../libvirt/errors';
import { ensurePool } from '../libvirt/pool';
import { openConsole } from '../virsh/console';
import { OS_NAMES, osNamed } from './osinfo';
import { type PlannedDisk, planDisk } from './storage';
import { meter, subOptions, virtinstTool, warn } from './tool';

const OPTIONS = [
  '-n, --name NAME  Of the domain',
  '-r, --memory, --ram MEMORY  In MiB',
  '--vcpus VCPUS  Number of processors',
  '--cpu CPU  Their model: host-passthrough',
  '--description TEXT  A note about the domain',
  '-u, --uuid UUID',
  '--osinfo, --os-variant OS_NAME  The system in it; "list" shows the names',
  '--import  Boot what is on the first disk',
  '--pxe  Ask the network for something to boot',
  '--boot BOOT  What is tried, in order: hd,network',
  '--cloud-init[=OPTIONS]  Set up a cloud image: user-data=FILE',
  '-l, --location LOCATION',
  '-c, --cdrom CDROM',
  '-x, --extra-args EXTRA_ARGS',
  '--disk DISK  FILE[,size=GIB,bus=scsi,format=raw,shareable=on], or none',
  '-w, --network NETWORK  network=NAME[,model=virtio,mac=MAC], bridge=NAME, or none',
  '--graphics GRAPHICS  vnc or none',
  '--nographics',
  '--console CONSOLE',
  '--serial SERIAL',
  '--os-type OS_TYPE  Obsolete, and without effect',
  '--virt-type VIRT_TYPE',
  '--machine MACHINE',
  '-v, --hvm',
  '--autostart  Start it with the host',
  '--transient  Forget it when it stops',
  '--noautoconsole  Come back at once, without its console',
  '--noreboot  Only define it',
  '--wait[=MINUTES]',
  '--check CHECK  path_in_use=off',
  '--print-xml  Only show its definition',
  '--dry-run  Only check the call',
];

/** What the database of systems recommends. */
const DEFAULT = { memoryMib: 1536, cpus: 2, disk: 'size=20' };

interface Plan {
  readonly definition: Element;
  readonly disks: readonly PlannedDisk[];
}

type Say = (text: string) => Promise<void>;

/** `--memory` and `--vcpus`: what the guest has, and what it may get. */
function amount(given: ParsedArgs, option: string, otherwise: number): [number, number] {
  const asked = subOptions(option, given.value(option), option, `max${option}`);
  const wrong = Object.values(asked).find((text = '') => !/^\d+$/.test(text));
  if (wrong !== undefined)
    throw new LibvirtError(
      `Error: --${option} ${given.value(option)}: invalid literal for int() with base 10: '${wrong}'`,
    );
  const current = Number(entryOf(asked, option) ?? otherwise);
  return [current, Number(asked[`max${option}`] ?? current)];
}

function nicOf(text: string): Element {
  const spelled = text.replace(/^default\b/, 'network=default').replace(/^(network|bridge):/, '$1=');
  const {
    type,
    network,
    bridge,
    source = network ?? bridge ?? 'default',
    mac,
    model = 'virtio',
    source_mode: mode,
  } = subOptions(
    'network',
    spelled.replace('source.mode=', 'source_mode='),
    'type',
    'network',
    'bridge',
    'source',
    'source_mode',
    'mac',
    'model',
  );
  return interfaceElement({
    type: bridge ? 'bridge' : type,
    source: type === 'user' ? undefined : source,
    mac,
    model,
    mode,
  });
}

function checkMethod(process: Process, given: ParsedArgs): void {
  const media = given.value('cdrom') ?? given.value('location');
  if (media && !media.includes('://') && !exists(process.machine, absolute(process, media)))
    throw new LibvirtError(
      `Validating install media '${media}' failed: Must specify storage creation parameters for non-existent path '${absolute(process, media)}'.`,
    );
  if (media) throw new LibvirtError('Installers are not simulated. Make an image with virt-builder and use --import.');
  if (given.has('extra-args'))
    throw new LibvirtError('Kernel arguments are only supported with location or kernel installs.');
  if (!['import', 'pxe', 'boot', 'cloud-init', 'print-xml'].some((method) => given.has(method)))
    throw new LibvirtError(
      '\nAn install method must be specified\n(--location URL, --cdrom CD/ISO, --pxe, --import, --boot hd|cdrom|...)',
    );
}

const hasScreen = (given: ParsedArgs) => !given.has('nographics') && given.value('graphics') !== 'none';

async function plan(libvirt: Connection, given: ParsedArgs, say: Say): Promise<Plan> {
  const { process } = libvirt;
  const os = await osNamed(process, given.value('osinfo'));
  const name = given.value('name') ?? freeName(os, (each) => Object.hasOwn(libvirt.world.machines, each));
  if (!given.has('name')) await say(`Using default --name ${name}\n`);
  const [[memory, memoryMib], [current, cpus]] = [
    amount(given, 'memory', DEFAULT.memoryMib),
    amount(given, 'vcpus', DEFAULT.cpus),
  ];
  if (given.value('cpu') === 'host-copy')
    await warn(process, 'CPU mode=host-copy no longer supported, using mode=host-model-only');
  const all = (option: string, otherwise: string) =>
    (given.has(option) ? given.values(option) : [otherwise]).filter((text) => text !== 'none');
  const disks: PlannedDisk[] = [];
  for (const text of all('disk', DEFAULT.disk))
    disks.push(planDisk(libvirt, name, text, disks, !/(path_in_use|all)=off/.test(given.value('check') ?? '')));
  if (!given.has('memory')) await say(`Using ${os} default --memory ${memory}\n`);
  if (!given.has('disk')) await say(`Using ${os} default --disk ${DEFAULT.disk}\n`);
  checkMethod(process, given);
  if (memory < DEFAULT.memoryMib && os !== 'generic')
    await warn(
      process,
      `Requested memory ${memory} MiB is less than the recommended ${DEFAULT.memoryMib} MiB for OS ${os}`,
    );
  const screens = hasScreen(given) ? [element('graphics', { type: 'vnc', port: '-1', autoport: 'yes' })] : [];
  const definition = newDomain({ name, cpus, memoryMib }, [
    ...disks.map(({ device }) => device),
    ...all('network', 'default').map(nicOf),
    ...screens,
  ]);
  part(definition, 'currentMemory').text = String(memory * 1024);
  if (current !== cpus) part(definition, 'vcpu', { current: String(current) });
  addDetails(definition, given);
  return { definition, disks };
}

/** What stands in the definition and makes no other guest of it. */
function addDetails(definition: Element, given: ParsedArgs): void {
  const [model = 'host-passthrough'] =
    given
      .value('cpu')
      ?.replace(/^mode=/, '')
      .split(',') ?? [];
  const cpu = part(definition, 'cpu');
  if (model !== 'host-passthrough') cpu.attributes.mode = model.startsWith('host') ? 'host-model' : 'custom';
  if (!model.startsWith('host')) part(cpu, 'model').text = model;
  for (const name of ['description', 'uuid'])
    if (given.has(name)) part(definition, name).text = given.value(name) ?? '';
  definition.attributes.type = given.value('virt-type') ?? 'kvm';
  part(part(definition, 'os'), 'type').attributes.machine = given.value('machine') ?? 'q35';
  const order =
    `${given.has('pxe') ? 'network' : ''},${given.value('boot') ?? 'hd'}`.match(/\b(hd|network|cdrom)\b/g) ?? [];
  part(definition, 'os').children.push(...order.map((dev) => element('boot', { dev })));
}

/** The system of the first disk after cloud-init; nothing where it has none. */
async function seeded({ process, world, host }: Connection, given: ParsedArgs, disk: PlannedDisk | undefined) {
  if (!disk || !given.has('cloud-init')) return undefined;
  const steps = await (await import('./cloud-init')).cloudInitSteps(process, given.value('cloud-init'));
  const path = disk.fresh ? disk.fresh.backing?.path : disk.path;
  const system = path === undefined ? undefined : contentsOf(world, host, path).system;
  return system?.packages['cloud-init'] && { path: disk.path, system: await customize(process, system, steps) };
}

/** Makes the images and the domain, and starts it: all of that, or nothing. */
async function install(libvirt: Connection, given: ParsedArgs, { definition, disks }: Plan): Promise<void> {
  const name = textOf(definition, 'name');
  const seed = await seeded(libvirt, given, disks[0]);
  await libvirt.process.sleep(1500);

  const create = (world: World, host: Machine, domain: Element) => {
    if (Object.hasOwn(world.machines, name)) throw new LibvirtError(`Guest name '${name}' is already in use.`);
    for (const { path, fresh } of disks) {
      if (fresh)
        onFiles(`Couldn't create storage volume '${baseName(path)}'`, () => writeImage(world, host, path, fresh));
      if (!path.startsWith('/dev/')) ensurePool(world, host, parentPath(path));
    }
    if (seed) changeImage(world, host, seed.path, { system: seed.system });
    const site = defineDomain(world, host, domain);
    setAutostart(site, given.has('autostart'));
    const problem = !given.has('noreboot') && tryStart(site, libvirt.isMock);
    if (problem) throw new LibvirtError(problem);
    if (given.has('transient')) undefineDomain(site);
    return true;
  };
  // Defining a domain completes its definition in place, so each repetition needs one of its own.
  const asPlanned = structuredClone(definition);
  if (!libvirt.isMock && libvirt.process.machine.kind === 'hypervisor' && libvirt.host.kind === 'hypervisor')
    libvirt.process.announce({
      kind: 'guest-start',
      target: name,
      repeat: (copy) =>
        recover(LibvirtError, false, () =>
          copy.transact((world, host) => create(world, host, structuredClone(asPlanned))),
        ),
    });
  libvirt.transact((world, host) => create(world, host, definition));
}

async function showConsole(libvirt: Connection, given: ParsedArgs, name: string, say: Say): Promise<void> {
  const { process, uri } = libvirt;
  if (given.has('noautoconsole') || given.has('noreboot')) return;
  // Without a display on the host, a guest that wasn't asked to have a screen is shown by its serial line.
  if (given.has('graphics') && hasScreen(given))
    return warn(
      process,
      "Unable to connect to graphical console: virt-viewer not installed. Please install the 'virt-viewer' package.",
    );
  await say(`Running text console command: virsh --connect ${uri} console ${name}\n`);
  if (process.stdin.isTerminal) await say(`${await openConsole(libvirt, name)}\n`);
  else
    await process.stderr.write(
      'error: Cannot run interactive console without a controlling TTY\n\nWARNING  Console command returned failure.\n',
    );
}

/** `virt-install`: a new guest. */
export const virtInstall = virtinstTool(
  'virt-install --name NAME --memory MB STORAGE INSTALL [options]',
  OPTIONS,
  async (process, given) => {
    if (given.value('osinfo') === 'list') return process.stdout.write(`${OS_NAMES.join('\n')}\n`);
    const say: Say = (text) => process.stdout.write(given.has('quiet') || given.has('print-xml') ? '' : text);
    const libvirt = await connect(process, given.value('connect'));
    const planned = await plan(libvirt, given, say);
    const name = textOf(planned.definition, 'name');
    const restart = `restart your domain by running:\n  virsh --connect ${libvirt.uri} start ${name}\n`;
    if (given.has('print-xml')) return process.stdout.write(formatXml(planned.definition, LIBXML2));
    if (given.has('dry-run')) return say('Dry run completed successfully\n');
    await say('\nStarting install...\n');
    try {
      await install(libvirt, given, planned);
    } catch (error) {
      if (!(error instanceof LibvirtError)) throw error;
      throw new LibvirtError(
        `${error.message}\nDomain installation does not appear to have been successful.\nIf it was, you can ${restart}otherwise, please restart your installation.`,
      );
    }
    for (const { path, fresh } of planned.disks) if (fresh) await say(meter(`Allocating '${baseName(path)}'`, '... '));
    await say(meter('Creating domain...'));
    await showConsole(libvirt, given, name, say);
    await say(`Domain creation completed.\n${given.has('noreboot') ? `You can ${restart}` : ''}`);
  },
);
