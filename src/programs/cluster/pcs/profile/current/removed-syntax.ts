/** What pcs 0.11.5 accepts and pcs 0.12 doesn't. The course's slides and older guides use it. */
import { NEWEST_SYNTAX } from '../course/later-syntax';
import type { ForeignSyntax } from '../rewrite';
import { wholeWords } from '../rewrite';

const LEGACY_ROLE =
  /(?<=role=|(?<=^pcs constraint (?:colocation add|ticket add \S+)(?: .* with)?) )(master|slave)(?= \S|(?<==\w+)$)/gi;

const REMOVED: readonly Omit<ForeignSyntax, 'removedIn'>[] = [
  {
    syntax: 'show, list',
    pattern: wholeWords(
      /^(pcs (?:constraint(?: location| colocation| order| ticket)?|property|tag|acl|alert)) (?:show|list)/,
    ),
    rewrite: '$1 config',
  },
  { syntax: 'pcs cluster pcsd-status', pattern: wholeWords(/^pcs cluster pcsd-status/), rewrite: 'pcs pcsd status' },
  { syntax: 'pcs cluster certkey', pattern: wholeWords(/^pcs cluster certkey/), rewrite: 'pcs pcsd certkey' },
  {
    syntax: 'defaults NAME=VALUE',
    pattern: /^pcs (resource|stonith)( op)? defaults(?= [^-\s]\S*=)/,
    rewrite: '$& update',
  },
  { syntax: '--master', pattern: wholeWords(/ --master/), rewrite: ' --promoted' },
  { syntax: '--autodelete', pattern: wholeWords(/ --autodelete/), rewrite: '' },
  {
    syntax: 'Master, Slave',
    pattern: new RegExp(LEGACY_ROLE.source, 'i'),
    rewrite: (call) =>
      call.replace(LEGACY_ROLE, (role) => (role.toLowerCase() === 'master' ? 'Promoted' : 'Unpromoted')),
  },
  {
    syntax: 'pcs stonith level add … DEVICE,DEVICE',
    pattern: /^pcs stonith level add \S+ \S+ .*,/,
    rewrite: (call) => call.replace(/(?<=^pcs stonith level add \S+ \S+ .*),/g, ' '),
  },
  {
    syntax: 'pcs stonith create … --group',
    pattern: /^pcs stonith create .* --group[ =]/,
    rewrite: (call) => call.replace(/ --(group|before|after)[ =]\S+/g, ''),
  },
  { syntax: 'pcs constraint rule', pattern: wholeWords(/^pcs constraint rule (add|delete|remove)/) },
];

export const REMOVED_SYNTAX: readonly ForeignSyntax[] = [
  ...REMOVED.map((rule) => ({ ...rule, removedIn: 'pcs 0.12' })),
  // A backport to 0.11 would read as if 0.12.0 had to have it.
  ...NEWEST_SYNTAX.map((rule) => ({ ...rule, addedIn: undefined })),
];
