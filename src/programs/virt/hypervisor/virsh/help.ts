import { findVerb, verbLines } from '../../../kit/verbs';
import { LibvirtError } from '../libvirt/errors';
import { refusedIn } from './arguments';
import { commands, type Group, groups } from './commands';
import { unsimulatedCommand } from './unsimulated';

function groupText({ title, keyword, verbs }: Group, colon = ':'): string {
  const lines = verbLines(verbs, 35, { indent: '    ', withOperands: false });
  return ` ${title} (help keyword '${keyword}')${colon}\n${lines}\n`;
}

/** `virsh help`, about everything, a group, or a command. Throws LibvirtError. */
export function help(about?: string): string {
  if (about === undefined) return `Grouped commands:\n\n${groups.map((group) => groupText(group)).join('')}`;
  const group = groups.find(({ keyword, title }) => keyword === about || title === about);
  if (group) return groupText(group).slice(0, -1);
  const verb = findVerb(commands, [about])?.entry;
  if (!verb) throw unsimulatedCommand(about) ?? new LibvirtError(`command or command group '${about}' doesn't exist`);
  const synopsis = `${about} ${verb.operands.replace(/[!~]/g, '')}`.trimEnd();
  const refused = refusedIn(verb.operands)
    .map((name) => ` --${name}`)
    .join('');
  return `  NAME\n    ${about} - ${verb.help}\n\n  SYNOPSIS\n    ${synopsis}\n\n${refused && `  NOT SIMULATED\n   ${refused}\n\n`}`;
}

export const LONG_VERSION = `Virsh command line tool of libvirt 9.0.0
See web site at https://libvirt.org/

Compiled with support for:
 Hypervisors: QEMU/KVM Test
 Networking: Remote Network Bridging Interface
 Storage: Dir
 Miscellaneous: Daemon Readline
`;

/** `virsh --help`. */
export function usage(): string {
  return `
virsh [options]... [<command_string>]
virsh [options]... <command> [args...]

  options:
    -c | --connect=URI      what to connect to
    -d | --debug=NUM        not simulated
    -e | --escape <char>    what leaves a console
    -h | --help             list these options and the commands
    -k | --keepalive-interval=NUM
                            accepted, but does nothing here
    -K | --keepalive-count=NUM
                            accepted, but does nothing here
    -l | --log=FILE         where to log to
    -q | --quiet            say less
    -r | --readonly         change nothing
    -t | --timing           tell how long it took
    -v | --version[=short]  show the version number
    -V | --version=long     show the supported drivers too

  commands:

${groups.map((group) => groupText(group, '')).join('')}
  "virsh help start" explains one command, and "virsh help domain" lists one group.
  Without a command, virsh opens a prompt of its own.

`;
}
