/** What a login may do on a hypervisor whose terminal a lab locks. Fence agents need the login, and a machine that is off needs `virsh start`. */
import { isTerminalLocked } from '../../../kernel/locks';
import type { World } from '../../../world/world';
import { APPEND_KEY } from './remote';

const SUDO = '((/usr)?(/bin/)?sudo )?';
/** Words that the shell passes on as they are. */
const WORDS = '( +[-A-Za-z0-9_.,:=/@"{}]+)*';
const LOOKS = 'list|domstate|dominfo|domuuid|domname|version';

const virsh = (verbs: string) => `${SUDO}virsh( +(-c|--connect) +qemu:///system)? +(${verbs})${WORDS}`;

const PERSONS_COMMAND = `(${virsh(`${LOOKS}|start|resume`)}|(true|exit|logout|hostname|id|whoami|uptime|echo|sleep)${WORDS})`;
const PERSONS_LINE = `^ *(${PERSONS_COMMAND}( *(;|&&) *${PERSONS_COMMAND})*;?)? *$`;
const AGENTS_LINE = new RegExp(
  `^(${virsh(`${LOOKS}|start|destroy`)}|${SUDO}(/usr/bin/)?VBoxManage (list|startvm|controlvm)${WORDS})$`,
);

/** fence_virsh takes an answer without "error:" for a machine that is off. */
export const HOST_IS_LOCKED =
  'error: this lab locks the hypervisor. Over ssh, it allows only virsh list, domstate, dominfo, start and resume.';

const REFUSAL = `echo '${HOST_IS_LOCKED}' >&2; false`;

/** Stands in for the login shell. */
const SESSION = `allowed='${PERSONS_LINE}'
while read -r -p "[$USER@\${HOSTNAME%%.*} ~]# " line; do
  if [[ $line =~ $allowed ]]; then eval "\${line/#logout/exit}"; else ${REFUSAL}; fi
done`;

/** The command that runs in place of a person's, as under sshd's ForceCommand. Null stands for a login shell. */
export function forcedCommand(world: World, machine: string, command: string | null): string | null {
  if (!isTerminalLocked(world, machine)) return command;
  if (command === null) return SESSION;

  return command === APPEND_KEY || new RegExp(PERSONS_LINE).test(command) ? command : REFUSAL;
}

/** An agent's options could carry another command along. */
export const forcedForAgent = (world: World, machine: string, command: string): string =>
  !isTerminalLocked(world, machine) || AGENTS_LINE.test(command) ? command : REFUSAL;
