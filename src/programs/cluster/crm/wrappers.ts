import { hasPacemaker } from '../../../pacemaker/peers';
import { parseInterval } from '../../../pacemaker/scheduler/values/interval';
import type { Process, Program } from '../../../shell/process';
import { getopt } from '../../kit/dialects';
import { type Given, optionList, readOptions, WrongCall } from '../../kit/options';
import { readCall } from '../../kit/program';
import { crmAttribute } from './crm-attribute';
import { crmResource } from './resource';
import { EX, versionText } from './tool';

/** Runs another tool in this process, with other arguments and streams. */
function runAs(
  process: Process,
  program: Program,
  argv: readonly string[],
  overrides: Partial<Process> = {},
): Promise<number> {
  const other: Partial<Record<string | symbol, unknown>> = { ...overrides, argv };
  // All but those belongs to the process itself, whose methods work on nothing else.
  const stand = new Proxy(process, {
    get(target, key) {
      if (key in other) return other[key];
      const value: unknown = Reflect.get(target, key, target);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
  return program(stand);
}

/** Runs another tool and keeps what it prints. */
async function captureAs(process: Process, program: Program, argv: readonly string[]) {
  let stdout = '';
  let stderr = '';
  const sink = (add: (text: string) => void) => ({ isTerminal: false, write: async (text: string) => add(text) });
  const status = await runAs(process, program, argv, {
    stdout: sink((text) => {
      stdout += text;
    }),
    stderr: sink((text) => {
      stderr += text;
    }),
  });
  return { status, stdout, stderr };
}

const STANDBY = optionList(
  '--help',
  '--version',
  '-V, --verbose',
  '-q, -Q, --quiet',
  '-G, --query, --get-value',
  '-v, --update, --attr-value=VALUE',
  '-D, --delete, --delete-attr',
  '-N, -U, --node, --uname, --node-uname=VALUE',
  '-l, --lifetime=VALUE',
  '-i, --id=VALUE',
  'inhibit: -!, --inhibit-policy-engine',
);

const STANDBY_USAGE = `crm_standby - Query, enable, or disable standby mode for a node

Usage: crm_standby <command> [options]

Common options:
 --help                 Show this screen
 --version              Show the version
 -V, --verbose          Tell more
 -q, --quiet            Print the value only

Commands:
 -G, --query            Query the current value of standby mode (on/off)
 -v, --update=VALUE     Set it (on/off)
 -D, --delete           Remove it

Additional Options:
 -N, --node=NODE        This node instead of the local one
 -l, --lifetime=VALUE   Until reboot or forever
 -i, --id=VALUE         The nvpair with this id
`;

/** The controller tells which node this is. Where none answers, the script goes on with an option that lacks its value. */
async function localNodeWords({ machine, stderr }: Process): Promise<string[]> {
  if (hasPacemaker(machine)) return [];
  await stderr.write('error: Could not connect to controller: Connection refused\n');
  return ['-N'];
}

/** `crm_standby`: the node attribute `standby`, by way of crm_attribute. */
export const crmStandby: Program = async (process) => {
  const options = await readCall(process, {
    options: STANDBY,
    usage: STANDBY_USAGE,
    status: EX.usage,
    answers: { help: STANDBY_USAGE, version: versionText() },
  });
  if (typeof options === 'number') return options;
  const node = options.value('node');
  const known = node ? ['-N', node] : await localNodeWords(process);
  const base = ['crm_attribute', ...known, '-n', 'standby'];
  const quiet = options.has('quiet') ? ['-q'] : [];
  const lifetime = options.value('lifetime');
  const value = options.value('update');
  if (value) return runAs(process, crmAttribute, [...base, '-v', value, '-l', lifetime ?? 'forever']);
  if (options.has('delete')) {
    if (lifetime) return runAs(process, crmAttribute, [...base, '-D', '-l', lifetime]);
    for (const each of ['forever', 'reboot']) await runAs(process, crmAttribute, [...base, '-D', '-l', each]);
    return EX.ok;
  }
  if (lifetime) return runAs(process, crmAttribute, [...base, '-G', '-l', lifetime, '-d', 'off', ...quiet]);
  const forever = await captureAs(process, crmAttribute, [...base, '-G', '-l', 'forever', ...quiet]);
  if (forever.status === EX.ok) {
    await process.stdout.write(forever.stdout);
    return EX.ok;
  }
  return runAs(process, crmAttribute, [...base, '-G', '-l', 'reboot', '-d', 'off', ...quiet]);
};

const FAILCOUNT = [
  ...STANDBY.filter((option) => !['update', 'lifetime', 'id', 'inhibit'].includes(option.key)),
  ...optionList(
    '-r, --resource, --resource-id=VALUE',
    '-n, --operation=VALUE',
    '-I, --interval=VALUE',
    '-v, --update, --attr-value=VALUE',
  ),
];

const FAILCOUNT_USAGE = `Usage: crm_failcount <command> [<options>]
Common options:
 --help                 Show this screen
 --version              Show the version
 -V, --verbose          Tell more
 -q, --quiet            Print the value only

Commands:
 -G, --query            Query the current value of the resource's fail count
 -D, --delete           Delete resource's recorded failures

Additional Options:
 -r, --resource=value   Name of the resource (required)
 -n, --operation=value  This operation only
 -I, --interval=value   Its interval
 -N, --node=value       This node instead of the local one
`;

/** `crm_failcount`: failures of a resource on a node. */
export const crmFailcount: Program = async (process) => {
  const options = await readCall(process, {
    options: FAILCOUNT,
    usage: FAILCOUNT_USAGE,
    status: EX.usage,
    answers: { help: FAILCOUNT_USAGE, version: versionText() },
  });
  if (typeof options === 'number') return options;
  const resource = options.value('resource');
  const fail = async (message: string): Promise<number> => {
    await process.stderr.write(`error: ${message}\n\n${FAILCOUNT_USAGE}`);
    return EX.usage;
  };
  if (!resource) return fail('resource name required');
  const node = options.value('node') ?? process.machine.pacemaker?.nodeName;
  if (!node) return fail('node name required');
  if (options.has('delete') || options.value('update') !== undefined) {
    const update = options.value('update');
    if (update !== undefined && update !== '0') {
      await process.stderr.write('error: fail counts can only be set to 0\n');
      return EX.usage;
    }
    const operation = options.value('operation');
    const interval = options.value('interval');
    const more = [...(operation ? ['-n', operation] : []), ...(interval ? ['-I', interval] : [])];
    return runAs(process, crmResource, ['crm_resource', '--cleanup', '-N', node, '-r', resource, ...more]);
  }
  return showFailures(process, options, resource, node);
};

/** Sums the attributes of all operations (or of one) up. */
async function showFailures(process: Process, options: Given, resource: string, node: string): Promise<number> {
  const operation = options.value('operation');
  const suffix = operation ? `#${operation}_${parseInterval(options.value('interval') ?? undefined)}` : '';
  const pattern = operation ? `^fail-count-${resource}${suffix}$` : `^fail-count-${resource}(#|$)`;
  const found = await captureAs(process, crmAttribute, [
    'crm_attribute',
    '-t',
    'status',
    '-N',
    node,
    '-P',
    pattern,
    '-G',
    '-q',
  ]);
  let total: string;
  if (found.stderr.includes('Could not map')) {
    await process.stderr.write(found.stderr);
    total = '';
  } else {
    const values = found.stdout.split('\n').filter((line) => line !== '');
    total = values.includes('INFINITY')
      ? 'INFINITY'
      : String(values.reduce((sum, value) => sum + (Number.parseInt(value, 10) || 0), 0));
  }
  const line = options.has('quiet') ? total : `scope=status  name=fail-count-${resource} value=${total}`;
  await process.stdout.write(`${line}\n`);
  return EX.ok;
}

const MASTER = optionList(
  '--help',
  '--version',
  '-V, --verbose',
  '-q, --quiet',
  '-Q',
  '-G, --query, --get-value',
  '-v, --update, --attr-value=VALUE',
  '-D, --delete, --delete-attr',
  '-N, -U, --node, --uname=VALUE',
  '-l, --lifetime=VALUE',
  '-i, --id, --attr-id=VALUE',
  '-r, --resource=VALUE',
);

const MASTER_USAGE = `Usage: crm_master <command> [<options>]

This command is deprecated. Use crm_attribute with the --promotion option
instead.
`;

/** `crm_master`: the promotion score of a resource, by way of crm_attribute. */
export const crmMaster: Program = async (process) => {
  const wrong = async (complaint: string): Promise<number> => {
    await process.stderr.write(`${complaint}\n`);
    await process.stdout.write(`\n${MASTER_USAGE}`);
    return 1;
  };
  let call: Given<(typeof MASTER)[number]['key']>;
  try {
    call = readOptions(process.argv.slice(1), MASTER, getopt);
  } catch (error) {
    if (!(error instanceof WrongCall)) throw error;
    return wrong(`crm_master: ${error.message}`);
  }
  const words: string[] = [];
  let resource = process.env.OCF_RESOURCE_INSTANCE ?? '';
  for (const { key, value } of call.given) {
    if (key === 'help') {
      await process.stdout.write(
        `crm_master - Query, update, or delete a resource's promotion score\n\n${MASTER_USAGE}`,
      );
      return 0;
    }
    if (key === 'version') return runAs(process, crmAttribute, ['crm_attribute', '--version']);
    if (key === 'resource') resource = value ?? '';
    else words.push(key.length === 1 ? `-${key}` : `--${key}`, ...(value === null ? [] : [value]));
  }
  if (resource === '') return wrong('error: No resource specified');
  return runAs(process, crmAttribute, ['crm_attribute', '-n', `master-${resource}`, '--lifetime', 'forever', ...words]);
};
