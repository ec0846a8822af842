import type { Program } from '../../../shell/process';
import { harmless, optionList, type ParsedArgs, UsageError } from '../../kit/options';
import { readCommandLine } from '../../kit/program';
import { crmAttribute } from './crm-attribute';
import { runAs } from './wrapper-scripts';

const MASTER = optionList(
  '--help',
  '--version',
  harmless('-V, --verbose'),
  '-q, --quiet',
  harmless('-Q'),
  '-G, --query, --get-value',
  '-v, --update, --attr-value=VALUE',
  '-D, --delete, --delete-attr',
  '-N, -U, --node, --uname=VALUE',
  '-l, --lifetime=VALUE',
  '-i, --id, --attr-id=VALUE',
  '-r, --resource=VALUE',
);

const MASTER_USAGE = `Usage: crm_master <command> [<options>]

Older agents call this to say how fit a node is for promotion.
It is deprecated: new ones call "crm_attribute --promotion".
`;

/** `crm_master`: the promotion score of a resource, by way of crm_attribute. */
export const crmMaster: Program = async (process) => {
  const wrong = async (complaint: string): Promise<number> => {
    await process.stderr.write(`${complaint}\n`);
    await process.stdout.write(`\n${MASTER_USAGE}`);
    return 1;
  };
  let call: ParsedArgs<(typeof MASTER)[number]['key']>;
  try {
    call = await readCommandLine(process, { options: MASTER, exitOnError: false });
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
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
