import { fenceAgent, TIMING_OPTIONS } from '../agent';
import { unansweredLogin } from './unreachable';

const OPTIONS = [
  '-a, --ip=[ip]',
  '-l, --username=[name]',
  '-p, --password=[password]',
  '-z, --ssl',
  '-t, --notls',
  '--tls1',
  '-r, --ribcl-version=[version]',
  '-u, --ipport=[port]',
  '-S, --password-script=[script]',
  '--ssl-secure',
  '--ssl-insecure',
  '-o, --action=[action]',
  '-n, --plug=[ip]',
  '-q, --quiet',
  '-v, --verbose',
  '--verbose-level',
  '-D, --debug-file=[debugfile]',
  '-V, --version',
  '-h, --help',
  '--plug-separator=[char]',
  '-C, --separator=[char]',
  ...TIMING_OPTIONS,
  '--port-as-ip',
  '--retry-on=[attempts]',
  '--gnutlscli-path=[path]',
];

/** The agent for HP iLO. Also installed as fence_ilo2. */
export const fenceIlo = fenceAgent(OPTIONS, unansweredLogin);
