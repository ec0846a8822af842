import { fenceAgent, TIMING_OPTIONS } from '../agent';
import { unansweredLogin } from './unreachable';

const OPTIONS = [
  '-a, --ip=[ip]',
  '-l, --username=[name]',
  '-p, --password=[password]',
  '-z, --ssl',
  '-t, --notls',
  '-n, --plug=[id]',
  '-u, --ipport=[port]',
  '-S, --password-script=[script]',
  '--ssl-secure',
  '--ssl-insecure',
  '-o, --action=[action]',
  '-q, --quiet',
  '-v, --verbose',
  '--verbose-level',
  '-D, --debug-file=[debugfile]',
  '-V, --version',
  '-h, --help',
  '-C, --separator=[char]',
  '--plug-separator=[char]',
  ...TIMING_OPTIONS,
  '--retry-on=[attempts]',
  '--gnutlscli-path=[path]',
];

/** The agent for VMware's SOAP API. */
export const fenceVmwareSoap = fenceAgent(OPTIONS, unansweredLogin);
