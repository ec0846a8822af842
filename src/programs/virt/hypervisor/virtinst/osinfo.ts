import type { Process } from '../../../../shell/process';
import { LibvirtError } from '../libvirt/errors';
import { isYes, subOptions, warn } from './tool';

/** Of the database's systems, those of the course's time and kind. */
export const OS_NAMES = [
  'almalinux9 almalinux8 centos8 centos7 centos7.0 centos-stream9 centos-stream8 debian12 debian11 debian10 fedora38 fedora37 fedora36',
  'generic linux2022 linux2020 linux2018 linux2016 rhel9-unknown rhel9.2 rhel9.1 rhel9.0 rhel8-unknown rhel8.7 rhel8.6 rhel8.5 rhel8.4',
  'rocky9 rocky9.0 rocky8 ubuntu22.04 ubuntu20.04',
].flatMap((line) => line.split(' '));

/** The system that `--osinfo` names. Nothing is ever detected in an imported disk. Throws LibvirtError. */
export async function osNamed(process: Process, text: string | undefined): Promise<string> {
  const { name, require: demand = 'on' } = subOptions('osinfo', text, 'name', 'detect', 'require');
  if (name !== undefined && !OS_NAMES.includes(name))
    throw new LibvirtError(`Unknown OS name '${name}'. See \`--osinfo list\` for valid values.`);
  if (name !== undefined && name !== 'generic') return name;
  if (!name && isYes(demand) && !process.env.VIRTINSTALL_OSINFO_DISABLE_REQUIRE) throw new LibvirtError(REQUIRED);
  await warn(process, 'Using --osinfo generic, VM performance may suffer. Specify an accurate OS for optimal results.');
  return 'generic';
}

const REQUIRED = `
--os-variant/--osinfo OS name is required, but no value was
set or detected.

This is now a fatal error. Specifying an OS name is required
for modern, performant, and secure virtual machine defaults.

You can see a full list of possible OS name values with:

   virt-install --osinfo list

If your Linux distro is not listed, try one of generic values
such as: linux2022, linux2020, linux2018, linux2016

If you just need to get the old behavior back, you can use:

  --osinfo detect=on,require=off

Or export VIRTINSTALL_OSINFO_DISABLE_REQUIRE=1
`;
