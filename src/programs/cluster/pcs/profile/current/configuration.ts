/** Access control, alerts, nodes and tags. */

import { findSection } from '../../../../../pacemaker/cib/sections';
import { plural } from '../../../../kit/text';
import { parseAssignment } from '../../acl';
import { PcsError } from '../../errors';
import { quoteList } from '../../reports';
import { idOf } from '../../resource/find';
import { shellQuote } from '../../resource/show-cmd';
import { command, PcsUsageError } from '../../router';
import { chosenTags, members, tagLines } from '../../tag';
import type { CommandChanges } from '../changes';
import type { ConfigurationProfile } from '../course/configuration';
import { around } from './change';
import { alertSection } from './config';
import { outputFormat, scriptText } from './output-format';
import { replaced } from './removed';
import { warnOfPlacement } from './utilization';

export const configuration: ConfigurationProfile = {
  showsEmptyHeadings: false,
  keepsEmptyElements: true,
  collectsAlertErrors: true,
  unknownAlertOptions: (options) => `Unknown ${plural(options, 'option')} ${quoteList(options.map(([name]) => name))}`,
  moreNetOptions: new Map([
    ['tls', ['off', 'on', 'required']],
    ['keep_active_partition_tie_breaker', ['off', 'on']],
  ]),
  guardsTieBreaker: true,
};

/** Without the keyword `user` or `group`, a role can no longer go to a group. */
function expectingKeyword(filler: string) {
  return around((run) => async (pcs, args) => {
    const { kind, name } = parseAssignment(args, filler);
    if (kind !== null) return run(pcs, args);
    pcs.deprecated(
      "Assigning / unassigning a role to a user / group without specifying 'user' or 'group' keyword is deprecated and might be removed in a future release.",
    );
    const named = findSection(await pcs.cib(), 'acls')?.children.filter((each) => idOf(each) === name) ?? [];
    if (named.length > 0 && named.every((each) => each.name !== 'acl_target'))
      throw new PcsError(`'${name}' is not an ACL user`);
    return run(pcs, args);
  });
}

const listTags = command('--output-format -f', async (pcs, ids) => {
  const format = outputFormat(pcs);
  const cib = await pcs.cib();
  const tags = chosenTags(pcs, cib, ids);
  if (format === 'json')
    pcs.print(JSON.stringify({ tags: tags.map((tag) => ({ id: idOf(tag), idref_list: members(tag) })) }, null, 2));
  else if (format === 'cmd')
    pcs.print(
      scriptText(tags.map((tag) => [`pcs -- tag create ${[idOf(tag), ...members(tag)].map(shellQuote).join(' ')}`])),
    );
  else for (const line of tagLines(cib, tags)) pcs.print(line);
});

export const configurationCommands: CommandChanges = {
  'acl config': around((run) => async (pcs, args) => {
    // A missing CIB gets the general error, not cibadmin's.
    if (args.length === 0) await pcs.cib();
    return run(pcs, args);
  }),
  'acl show': replaced('acl config'),
  'acl role assign': expectingKeyword('to'),
  'acl role unassign': expectingKeyword('from'),
  'alert config': command('-f', async (pcs, args) => {
    if (args.length > 0) throw new PcsUsageError();
    for (const line of alertSection(await pcs.cib())) pcs.print(line);
  }),
  'alert show': replaced('alert config'),
  'node utilization': around((run) => async (pcs, args) => {
    warnOfPlacement(pcs, await pcs.cib());
    return run(pcs, args);
  }),
  'tag config': listTags,
  'tag list': replaced('tag config'),
};
