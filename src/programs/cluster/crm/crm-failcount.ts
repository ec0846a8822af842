import { parseInterval } from '../../../pacemaker/scheduler/values/interval';
import type { Process } from '../../../shell/process';
import { refuse } from '../../kit/errors';
import { optionList, type ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';
import { crmAttribute } from './crm-attribute';
import { crmResource } from './crm-resource';
import { EX, versionText } from './tool';
import { captureAs, runAs, STANDBY } from './wrapper-scripts';

const FAILCOUNT = [
  ...STANDBY.filter((option) => !['query', 'update', 'lifetime', 'id', 'inhibit'].includes(option.key)),
  ...optionList(
    '-G, --query, --get-value',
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
 -q, --quiet            Make -G answer with the bare count

Commands:
 -G, --query            Print the fail count
 -D, --delete           Set it back to 0, so that the node may run the resource again

Additional Options:
 -r, --resource=value   Whose failures to count or clear; always needed
 -n, --operation=value  Only failures of one action, such as monitor
 -I, --interval=value   How often the action of -n repeats, such as 10s
 -N, --node=value       Where the failures happened; this node if left out
`;

/** `crm_failcount`: failures of a resource on a node. */
export const crmFailcount = program(
  (process) => ({
    options: FAILCOUNT,
    usage: FAILCOUNT_USAGE,
    status: EX.usage,
    answers: { help: FAILCOUNT_USAGE, version: versionText(process) },
  }),
  async (process, options) => {
    const resource = options.value('resource');
    const fail = async (message: string): Promise<number> => {
      await process.stderr.write(`error: ${message}\n`);
      await process.stdout.write(`\n${FAILCOUNT_USAGE}`);
      return EX.usage;
    };
    if (!options.has('query') && !options.has('delete') && !options.has('update'))
      return fail('must specify a command');
    if (!resource) return fail('resource name required');
    const node = options.value('node') ?? process.machine.pacemaker?.nodeName;
    if (!node) return fail('node name required');
    if (options.has('delete') || options.value('update') !== undefined) {
      const update = options.value('update');
      if (update !== undefined && update !== '0') refuse('error: fail counts can only be set to 0', EX.usage);
      const operation = options.value('operation');
      const interval = options.value('interval');
      const more = [...(operation ? ['-n', operation] : []), ...(interval ? ['-I', interval] : [])];
      return runAs(process, crmResource, ['crm_resource', '--cleanup', '-N', node, '-r', resource, ...more]);
    }
    return showFailures(process, options, resource, node);
  },
);

/** Sums the attributes of all operations (or of one) up. */
async function showFailures(process: Process, options: ParsedArgs, resource: string, node: string): Promise<number> {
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
  const line = options.has('quiet') ? total : `scope=status  name=fail-count-${resource}${suffix} value=${total}`;
  await process.stdout.write(`${line}\n`);
  return EX.ok;
}
