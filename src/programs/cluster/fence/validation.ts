/** What can be wrong with a fence agent's options. `validate-all` shows the order: see examples/options.txt. */
import { entryOf } from '../../../kernel/records';
import { lookup, pathFrom } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import type { FenceFacts } from './facts';
import type { Settings } from './settings';

const LISTINGS = ['list', 'list-status'];
const NUMBER_TYPES = { integer: 'integer', second: 'time in seconds' };

const offers = ({ options }: FenceFacts, key: string): boolean => options.some((option) => option.key === key);

/** An agent with plugs takes the listing actions even if it doesn't advertise them. */
export const knowsAction = (facts: FenceFacts, action: string): boolean =>
  facts.actions.includes(action) || (LISTINGS.includes(action) && offers(facts, 'plug'));

/** All complaints about a call. `given` has the values as they were typed. */
export function findProblems(process: Process, given: Settings, settings: Settings, facts: FenceFacts): string[] {
  const problems = [...unmetNeeds(process, settings, facts), ...wrongValues(given, facts)];
  return problems.map((problem) => `Failed: ${problem}`);
}

function unmetNeeds(process: Process, settings: Settings, facts: FenceFacts): string[] {
  const hasAny = (...keys: string[]) => keys.some((key) => settings.has(key));
  const identity = settings.get('identity_file');
  const secrets = offers(facts, 'identity_file')
    ? 'password, password script or identity file'
    : 'password or password script';
  // A management board serves one machine, and a reservation key can stand for the plug.
  const selectsByPlug = offers(facts, 'plug') && !offers(facts, 'port_as_ip') && !offers(facts, 'key');
  const concernsOnePlug = ![...LISTINGS, 'monitor'].includes(settings.get('action') ?? '');

  const needs: [applies: boolean, isMet: boolean, complaint: string][] = [
    [facts.logsIn, hasAny('username'), 'You have to set login name'],
    [offers(facts, 'ip'), hasAny('ip'), 'You have to enter fence address'],
    [facts.logsIn, hasAny('password', 'password_script', 'identity_file'), `You have to enter ${secrets}`],
    [identity !== undefined, isFile(process, identity), `Identity file ${identity} does not exist`],
    [selectsByPlug && concernsOnePlug, hasAny('plug'), 'You have to enter plug number or machine identification'],
  ];
  return needs.flatMap(([applies, isMet, complaint]) => (applies && !isMet ? complaint : []));
}

const isFile = ({ machine, cwd }: Process, path: string | undefined): boolean =>
  path !== undefined && lookup(machine, pathFrom(cwd, path))?.kind === 'file';

function wrongValues(given: Settings, { options }: FenceFacts): string[] {
  return options.flatMap(({ key, long, type, values }) => {
    const value = given.get(key);
    if (value === undefined) return [];

    const name = `--${long?.[0] ?? key}`;
    if (values?.every((each) => each.toLowerCase() !== value.toLowerCase())) {
      const choices = values.map((each) => `'${each}'`).join(', ');
      return `You have to enter a valid choice for ${name} from the valid values: [${choices}]`;
    }
    const number = entryOf(NUMBER_TYPES, type);
    return number && !/^\s*[-+]?\d+\s*$/.test(value)
      ? `The value you have entered for ${name} is not a valid ${number}`
      : [];
  });
}
