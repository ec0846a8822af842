import { fenceAgent, TIMING_OPTIONS } from '../agent';
import { unansweredLogin } from './unreachable';

const OPTIONS = [
  '-a, --ip=[ip]',
  '-l, --username=[name]',
  '-p, --password=[password]',
  '-n, --plug=[id]',
  '-c, --page=[page]',
  '-u, --ipport=[port]',
  '-S, --password-script=[script]',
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
];

/** The agent for ePowerSwitch. */
export const fenceEps = fenceAgent(OPTIONS, unansweredLogin);
