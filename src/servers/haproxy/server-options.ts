/** The values of the options of `server` and `default-server`, as `haproxy -c` of 2.6 judges them. */
import { integerOf, oddInTime } from './values';

type Check = (value: string | undefined, option: string, server: string) => string | false | undefined;

const count: Check = (value, option) =>
  value === undefined
    ? `'${option}' expects an integer argument.`
    : integerOf(value) <= 0 && `'${option}' has to be > 0.`;

const interval: Check = (value, option, server) => {
  if (value === undefined) return `'${option}' expects a delay as argument.`;

  // HAProxy names the wrong option here.
  const odd = oddInTime(value);
  if (odd) return `unexpected character '${odd}' in 'agent-inter' argument of server ${server}.`;

  return integerOf(value) === 0 && `invalid value 0 for argument '${option}' of server ${server}.`;
};

const only =
  (choice: string): Check =>
  (value = '', option) =>
    value !== choice && `'${option}' expects '${choice}' but got '${value}'`;

const CHECKS = new Map<string, Check>([
  ['rise', count],
  ['fall', count],
  ['inter', interval],
  ['fastinter', interval],
  ['downinter', interval],
  [
    'slowstart',
    (value = ' ', _, server) =>
      oddInTime(value) && `unexpected character '${oddInTime(value)}' in 'slowstart' argument of server ${server}.`,
  ],
  ['port', (value) => value === undefined && "'port' expects a port number as argument."],
  [
    'weight',
    (value, _, server) =>
      (integerOf(value) < 0 || integerOf(value) > 256) &&
      `weight of server ${server} is not within 0 and 256 (${integerOf(value)}).`,
  ],
  ['maxconn', () => false],
  ['maxqueue', () => false],
  ['minconn', () => false],
  ['cookie', (value) => value === undefined && "'cookie' expects <value> as argument."],
  [
    'id',
    (value) =>
      value === undefined
        ? "'id' : expects an integer argument"
        : integerOf(value) <= 0 && "'id' : custom id has to be > 0",
  ],
  ['on-marked-down', only('shutdown-sessions')],
  ['on-marked-up', only('shutdown-backup-sessions')],
  [
    'observe',
    (value) =>
      value === undefined
        ? "'observe' expects <mode> as argument."
        : !/^(none|layer[47])$/.test(value) && `'observe' expects one of 'none', 'layer4', 'layer7' but got '${value}'`,
  ],
  [
    'verify',
    (value) =>
      value === undefined
        ? "'verify' : missing verify method"
        : !/^(none|required)$/.test(value) &&
          `'verify' : unknown verify method '${value}', only 'none' and 'required' are supported`,
  ],
]);

/** Whether it is one of the simulated options that a value follows. */
export const takesValue = (option: string): boolean => CHECKS.has(option);

export function serverOptionProblem(option: string, value: string | undefined, server: string): string | undefined {
  const problem = CHECKS.get(option)?.(value, option, server);
  return problem ? `${problem}.` : undefined;
}
