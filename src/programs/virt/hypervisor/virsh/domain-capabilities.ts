/** What QEMU 7.2 offers a domain. Not all of these devices are simulated. */
import { namesIn } from '../../../../kernel/support';
import { profileOf } from '../../../../machine/distribution/profile';
import { exists } from '../../../../machine/files';
import type { Element } from '../../../../world/xml';
import { formatXml, LIBVIRT } from '../../../../xml/format';
import { element, textElement } from '../../../../xml/new';
import { attempt, LibvirtError, notSimulated } from '../libvirt/errors';
import type { Call, Command } from './command';
import { CPU_MODELS, HOST_MODEL, isUsableModel } from './cpu-models';

/** Of a q35 machine. */
export const MOST_VCPUS = 288;

const FAILED = 'failed to get emulator capabilities';
const OTHER_ARCHITECTURES = /^(i686|aarch64|armv7l|ppc64(le)?|s390x|riscv64)$/;
const VIRTIO = 'virtio virtio-transitional virtio-non-transitional';

const DEVICES = {
  disk: { diskDevice: 'disk cdrom floppy lun', bus: 'fdc scsi virtio usb sata', model: VIRTIO },
  graphics: { type: 'vnc egl-headless' },
  video: { modelType: 'vga cirrus virtio none bochs ramfb' },
  hostdev: { mode: 'subsystem', startupPolicy: 'default mandatory requisite optional', subsysType: 'usb pci scsi' },
  rng: { model: VIRTIO, backendModel: 'random egd builtin' },
  filesystem: { driverType: 'path handle virtiofs' },
  tpm: { model: 'tpm-tis tpm-crb', backendModel: 'passthrough' },
  redirdev: { bus: 'usb' },
  channel: { type: 'pty unix' },
};

const FEATURES = {
  gic: false,
  vmcoreinfo: true,
  genid: true,
  backingStoreInput: true,
  backup: true,
  sev: false,
  sgx: false,
};

const support = (isSupported = true) => ({ supported: isSupported ? 'yes' : 'no' });

function enums(choices: Readonly<Record<string, string>>): Element[] {
  return Object.entries(choices).map(([name, values]) =>
    element(
      'enum',
      { name },
      namesIn(values).map((value) => textElement('value', value)),
    ),
  );
}

/** Throws LibvirtError unless it is x86_64. */
export function checkArchitecture(architecture: string, heading: string, unknown: string): void {
  if (OTHER_ARCHITECTURES.test(architecture)) throw notSimulated(`the architecture ${architecture}`);
  if (architecture !== 'x86_64') throw new LibvirtError(heading, `invalid argument: ${unknown} ${architecture}`);
}

function processorModes(usesKvm: boolean): Element {
  const mode = (name: string, children: Element[], isSupported = true) =>
    element('mode', { name, ...support(isSupported) }, isSupported ? children : []);
  const models = CPU_MODELS.map((model) =>
    textElement('model', model, { usable: isUsableModel(model) ? 'yes' : 'no' }),
  );
  return element('cpu', {}, [
    mode('host-passthrough', enums({ hostPassthroughMigratable: 'on off' }), usesKvm),
    mode('maximum', enums({ maximumMigratable: 'on off' })),
    mode('host-model', [textElement('model', HOST_MODEL, { fallback: 'forbid' }), textElement('vendor', 'Intel')]),
    mode('custom', models),
  ]);
}

/** Throws LibvirtError. */
function checkRequest({ libvirt: { host }, args }: Call): void {
  const { emulator, machineType } = profileOf(host).virtualization;
  const type = args.value('virttype') ?? 'kvm';
  if (!/^(kvm|qemu)$/.test(type)) throw new LibvirtError(`invalid argument: unknown virttype: ${type}`);

  const binary = args.value('emulatorbin') ?? emulator;
  if (!exists(host, binary)) throw new LibvirtError(`Cannot check QEMU binary ${binary}: No such file or directory`);

  const machine = args.value('machine') ?? 'q35';
  if (machine === 'q35' || machine === machineType) return;
  if (/^(pc|pc-.*|isapc|microvm)$/.test(machine)) throw notSimulated(`the machine type ${machine}`);
  throw new LibvirtError(`invalid argument: the machine '${machine}' is not supported by emulator '${emulator}'`);
}

export const domainCapabilities: Command = async (call) => {
  checkArchitecture(call.args.value('arch') ?? 'x86_64', FAILED, 'unknown architecture:');
  await attempt(FAILED, () => checkRequest(call));

  const { emulator, machineType } = profileOf(call.libvirt.host).virtualization;
  const type = call.args.value('virttype') ?? 'kvm';
  const loader = element('loader', support(), enums({ type: 'rom pflash', readonly: 'yes no', secure: 'no' }));
  const devices = Object.entries(DEVICES).map(([name, choices]) => element(name, support(), enums(choices)));
  const features = Object.entries(FEATURES).map(([name, isSupported]) => element(name, support(isSupported)));
  const root = element('domainCapabilities', {}, [
    textElement('path', emulator),
    textElement('domain', type),
    textElement('machine', machineType),
    textElement('arch', 'x86_64'),
    element('vcpu', { max: String(MOST_VCPUS) }),
    element('iothreads', support()),
    element('os', support(), [element('enum', { name: 'firmware' }), loader]),
    processorModes(type === 'kvm'),
    element('memoryBacking', support(), enums({ sourceType: 'file anonymous memfd' })),
    element('devices', {}, devices),
    element('features', {}, [...features, element('hyperv', support(), enums({ features: 'spinlocks vendor_id' }))]),
  ]);
  return `${formatXml(root, LIBVIRT)}\n`;
};
