import { notSimulated } from '../../../kernel/support';
import { findInterface, hasCarrier, LOOPBACK } from '../../../network/interfaces';
import { failWith, refuse } from '../../kit/errors';
import { optionList, refused } from '../../kit/options';
import { program } from '../../kit/program';

const BAD_ARGUMENTS = 'ethtool: bad command line argument(s)\nFor more information run ethtool -h';

const HELP = `Usage:
        ethtool DEVNAME	Show an interface's settings, and whether it has a link
        ethtool -h|--help	Show this help
`;

const OPTIONS = optionList(
  '-h, --help',
  refused(
    '-a, --show-pause',
    '-A, --pause',
    '-c, --show-coalesce',
    '-C, --coalesce',
    '-d, --register-dump',
    '-e, --eeprom-dump',
    '-g, --show-ring',
    '-G, --set-ring',
    '-i, --driver',
    '-k, --show-features',
    '--show-offload',
    '-K, --features',
    '--offload',
    '-l, --show-channels',
    '-L, --set-channels',
    '-m, --module-info',
    '-n, --show-nfc',
    '-N, --config-nfc',
    '-p, --identify',
    '-P, --show-permaddr',
    '-r, --negotiate',
    '-s, --change',
    '-S, --statistics',
    '-t, --test',
    '-T, --show-time-stamping',
    '-x, --show-rxfh',
    '-X, --rxfh',
    '--show-eee',
    '--show-fec',
    '--show-priv-flags',
    '--json',
    '--version',
  ),
);

/** Virtual hardware negotiates nothing, and so has no speed. */
const VIRTUAL_SETTINGS = `	Supported ports: [  ]
	Supported link modes:   Not reported
	Supported pause frame use: No
	Supports auto-negotiation: No
	Supported FEC modes: Not reported
	Advertised link modes:  Not reported
	Advertised pause frame use: No
	Advertised auto-negotiation: No
	Advertised FEC modes: Not reported
	Speed: Unknown!
	Duplex: Unknown! (255)
	Auto-negotiation: off
	Port: Other
	PHYAD: 0
	Transceiver: internal
`;

const NO_DEVICE = 'netlink error: no device matches name (offset 24)\nnetlink error: No such device\n';
/** ethtool asks the kernel this many questions about an interface, and reports each failure. */
const QUERIES = 5;
const NO_DATA = 75;

/** ethtool: whether an interface has a link. */
export const ethtool = program({ options: OPTIONS, answers: { help: HELP } }, async (process, given) => {
  const { world, machine } = process;
  const [name] = given.operands;
  if (name === undefined) return failWith(process, BAD_ARGUMENTS);

  const nic = findInterface(world, machine, name);
  if (!nic) {
    await process.stderr.write(NO_DEVICE.repeat(QUERIES));
    await process.stdout.write('No data available\n');
    return NO_DATA;
  }
  if (nic.dummy && !nic.kind) refuse(`ethtool: ${notSimulated('a dummy interface')}`);

  const settings = nic === LOOPBACK ? '' : VIRTUAL_SETTINGS;
  const hasLink = nic.up && hasCarrier(world, nic);
  return process.stdout.write(`Settings for ${name}:\n${settings}\tLink detected: ${hasLink ? 'yes' : 'no'}\n`);
});
