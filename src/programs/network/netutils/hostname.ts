import { FileError, pathFrom, readFile } from '../../../machine/files';
import { isIpv4, isIpv6 } from '../../../network/addresses';
import { interfacesOf } from '../../../network/interfaces';
import { fullName, lookup } from '../../../network/resolve';
import type { Process } from '../../../shell/process';
import { exitWith, failWith, refuse } from '../../kit/errors';
import { harmless, optionList, type ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';

const OPTIONS = optionList(
  'a: -a, --alias',
  'A: -A, --all-fqdns',
  harmless('-b, --boot'),
  'd: -d, --domain',
  'f: -f, --fqdn, --long',
  'F: -F, --file=VALUE',
  'i: -i, --ip-address',
  'I: -I, --all-ip-addresses',
  's: -s, --short',
  'y: -y, --yp, --nis',
  'h: -h, --help',
  'V: -V, --version',
);

const USAGE = `Usage: hostname [-b] {hostname|-F file}
       hostname [-a|-A|-d|-f|-i|-I|-s|-y]
       hostname
       {yp,nis,}domainname {nisdomain|-F file}
       {yp,nis,}domainname
       dnsdomainname
       hostname -V|--version|-h|--help

Prints what this machine is called, or renames it until the next boot.
Use hostnamectl for a name that lasts.

Options:
    -a, --alias            aliases of the host name
    -A, --all-fqdns        names of all addresses
    -b, --boot             set a name even where none is given
    -d, --domain           domain part of the full name
    -f, --fqdn, --long     full name
    -F, --file             read the name from a file
    -i, --ip-address       addresses of the host name
    -I, --all-ip-addresses all addresses of the machine
    -s, --short            name up to the first dot
`;

/** hostname: shows or sets the kernel's host name. */
export const hostname = program(
  {
    options: OPTIONS,
    usage: USAGE,
    status: 255,
    answers: { h: USAGE, V: 'hostname 3.23\n' },
  },
  async (process, options) => {
    const file = options.value('F');
    const name = file ? nameInFile(process, file) : options.operands[0];
    if (name instanceof FileError) refuse(`hostname: can't open \`${file}'`);
    if (name !== undefined) return setName(process, name);
    return show(process, options);
  },
);

function nameInFile(process: Process, path: string): string | FileError {
  try {
    const full = pathFrom(process.cwd, path);
    return (readFile(process.machine, full, process.credentials).split('\n')[0] ?? '').trim();
  } catch (error) {
    if (error instanceof FileError) return error;
    throw error;
  }
}

async function setName(process: Process, name: string): Promise<number> {
  if (process.credentials.uid !== 0) return failWith(process, 'hostname: you must be root to change the host name');
  if (!/^[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?$/.test(name))
    return failWith(process, 'hostname: the specified hostname is invalid');
  process.transact((_world, machine) => {
    machine.hostname = name;
  });
  return 0;
}

async function show(process: Process, options: ParsedArgs): Promise<number> {
  const { world, machine } = process;
  const print = (text: string) => exitWith(process, `${text}\n`);
  if (options.has('s')) return print(machine.hostname.split('.')[0] ?? '');
  if (options.has('I')) return print(`${allAddresses(process).join(' ')} `);
  if (options.has('A'))
    return print(
      `${allAddresses(process)
        .filter(isIpv4)
        .map(() => fullName(world, machine) ?? machine.hostname)
        .join(' ')} `,
    );
  if (options.has('y')) return failWith(process, 'hostname: Local domain name not set');
  const wanted = ['f', 'd', 'i', 'a'].find((key) => options.has(key));
  if (!wanted) return print(machine.hostname);
  const result = lookup(world, machine.name, machine.hostname);
  if (result.kind !== 'found') {
    const reason = result.kind === 'unknown' ? 'Name or service not known' : 'Temporary failure in name resolution';
    return failWith(process, `hostname: ${reason}`);
  }
  if (wanted === 'f') return print(result.canonical);
  if (wanted === 'i') return print(result.addresses.join(' '));
  if (wanted === 'd') return print(result.canonical.split('.').slice(1).join('.'));
  return print('');
}

/** Addresses of all interfaces but the loopback, link-local ones left out. */
function allAddresses(process: Process): string[] {
  const own = interfacesOf(process.world, process.machine).flatMap((nic) =>
    nic.up ? nic.addresses.map((entry) => entry.address) : [],
  );
  const global = own.filter((address) => !address.startsWith('fe80:'));
  return [...global.filter(isIpv4), ...global.filter(isIpv6)];
}
