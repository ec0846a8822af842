import { entryOf } from '../../../../kernel/records';
import { namesIn } from '../../../../kernel/support';
import { type LibvirtError, notSimulated } from '../libvirt/errors';
import { optionsOf } from './arguments';
import manual from './manual-names.json';

/** The error for a command that virsh has and that isn't implemented here. Undefined for a typo. */
export function unsimulatedCommand(name: string): LibvirtError | undefined {
  return Object.hasOwn(manual, name) ? notSimulated(`command '${name}'`) : undefined;
}

/** The options in a command's manual that its synopsis here lacks. */
export function fallbackOptions(command: string, synopsis: string): string[] {
  const implemented = optionsOf(synopsis).map(({ name }) => name);
  return namesIn(entryOf<string>(manual, command)).filter((name) => !implemented.includes(name));
}

/** No guest has an agent, so these requests fail before their options matter. */
const GUEST_AGENT_OPTIONS =
  'cpulist disk duration enable encrypted filesystem hostname minimum mountpoint os password remove reset timezone user';

/** Options without an effect here: guests have no NVRAM, TPM or passwords, and operations finish at once and completely. */
export const HARMLESS_OPTIONS = namesIn(`abort-on-error auto-converge change-protection compressed timeout-suspend
  atomic backing-vol-format bypass-cache checkpoints-metadata delete-storage-volume-snapshots
  driver force graceful include-password keep-nvram keep-tpm no-overwrite overwrite prealloc-metadata reset-nvram safe security-info
  skip-validate tpm validate wait wipe-storage
  ${GUEST_AGENT_OPTIONS} bytes info nowait total`);
