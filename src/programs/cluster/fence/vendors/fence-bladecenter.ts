import { fenceAgent, TIMING_OPTIONS } from '../agent';
import { unansweredLogin } from './unreachable';

const OPTIONS = [
  '-a, --ip=[ip]',
  '-l, --username=[name]',
  '-p, --password=[password]',
  '-c, --command-prompt=[prompt]',
  '-x, --ssh',
  '-n, --plug=[id]',
  '-u, --ipport=[port]',
  '-S, --password-script=[script]',
  '-k, --identity-file=[filename]',
  '--ssh-options=[options]',
  '-4, --inet4-only',
  '-6, --inet6-only',
  '-o, --action=[action]',
  '-q, --quiet',
  '-v, --verbose',
  '--verbose-level',
  '-D, --debug-file=[debugfile]',
  '-V, --version',
  '-h, --help',
  '-C, --separator=[char]',
  '--plug-separator=[char]',
  '--missing-as-off',
  ...TIMING_OPTIONS,
  '--retry-on=[attempts]',
  '--ssh-path=[path]',
  '--telnet-path=[path]',
];

/** The agent for IBM BladeCenter chassis. */
export const fenceBladecenter = fenceAgent(OPTIONS, unansweredLogin);
