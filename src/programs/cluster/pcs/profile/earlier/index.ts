/** What pcs 0.9 and Pacemaker 1.1 accepted, and both tool sets refuse. Guides for CentOS 7 use it. */
import { BoundedRegExp } from '../../../../../text/regex/bounded-regexp';
import { CREATE } from '../positions';
import { type ForeignSyntax, wholeWords } from '../rewrite';
import { asPromotable, createdAsClone } from './clones';
import { currentSetup, withAddresses } from './cluster-setup';
import { OLD_PROPERTIES } from './properties';

/** A command that only has another name now. */
const renamed = (old: string, current: string): ForeignSyntax => ({
  syntax: `pcs ${old}`,
  pattern: wholeWords(new BoundedRegExp(`^pcs ${old}`)),
  rewrite: `pcs ${current}`,
});

const setupWith = (option: string): ForeignSyntax => ({
  syntax: `pcs cluster setup ${option}`,
  pattern: new BoundedRegExp(String.raw`^pcs cluster setup(?: \S+)* ${option}[ =]`),
  rewrite: currentSetup,
  related: 'pcs cluster setup NAME NODE [addr=ADDRESS]… [transport knet|udp|udpu]',
});

const SETUP_NEEDING_KNET: ForeignSyntax = {
  ...setupWith('--transport'),
  pattern: new BoundedRegExp(
    String.raw`^pcs cluster setup(?=.* --transport[ =]udp)(?: \S+)* (?:[^\s,-][^\s,]*,|--encryption[ =]1)`,
  ),
  caveat: {
    ko: '지금은 링크 여러 개와 암호화를 기본 전송 방식인 knet에서만 쓸 수 있으므로 udp나 udpu 지정은 뺐습니다.',
    en: 'Your udp or udpu transport is left out: only knet, the default, now has several links or encryption.',
  },
};

const NODE_OPTION = / --node[ =](\S+)/;
const SBD_OPTION = / --(watchdog|device)[ =](\S+)/g;
const ROLE = '(?: (?:[Mm]aster|[Ss]lave|[Pp]romoted|[Uu]npromoted))?';
const SCORE = String.raw`[+-]?(?:\d+|INFINITY)`;

/** Only a score and options follow the target, so a misspelled `with` is not taken for one. */
const COLOCATION_TARGET = String.raw`${ROLE} (?!(?:with|${SCORE})(?: |$))[^\s=-][^\s=]*(?: ${SCORE})?(?: \S+=\S*| --\S+)*$`;

const withSbdSettings = (call: string) => call.replace(SBD_OPTION, ' $1=$2');

function currentAuth(call: string): string {
  const plain = call.replace(/ --(force|local)(?= |$)/g, '');
  const hasNodes = plain.replace(/ (-[up] ?\S+|--\S+)/g, '') !== 'pcs cluster auth';
  return hasNodes ? plain.replace('cluster', 'host') : plain;
}

function currentShow(call: string): string {
  const [, section, , ...words] = call.split(' ');
  if (words.includes('--groups')) return 'pcs resource group list';

  const rest = words.filter((word) => word !== '--full' && word !== '--all');
  const isStatus = words.every((word) => word === '--hide-inactive');
  return ['pcs', section, isStatus ? 'status' : 'config', ...rest].join(' ');
}

function asNodeAttribute(call: string): string {
  const node = NODE_OPTION.exec(call)?.[1];
  const [, , verb, ...words] = call.replace(NODE_OPTION, '').split(' ');
  const names = words.filter((word) => !word.startsWith('--'));

  if (verb === 'set') return ['pcs node attribute', node, ...names].join(' ');
  if (verb === 'unset') return ['pcs node attribute', node, ...names.map((name) => `${name}=`)].join(' ');
  return ['pcs node attribute', node, ...names.slice(0, 1).map((name) => `--name ${name}`)].join(' ');
}

/** The first `meta` is the resource's own only if it comes before the options of a clone. */
function requiresAsMeta(call: string): string {
  const [setting = ''] = / requires=\S+/.exec(call) ?? [];
  const rest = call.replace(/ requires=\S+/g, '').replace(/ op \w+(?= op | meta | clone| promotable| --|$)/g, '');
  return rest.replace(/ meta(?= )|(?= (?:clone|promotable)(?: |$)| --|$)/, ` meta${setting}`);
}

const CLUSTER: readonly ForeignSyntax[] = [
  {
    syntax: 'pcs cluster auth NODE…',
    pattern: /^pcs cluster auth(?:(?: -[up] ?\S+| --\S+)*(?<! -[up]) [^-]|(?: \S+)* --(?:force|local)(?: |$))/,
    rewrite: currentAuth,
  },
  SETUP_NEEDING_KNET,
  setupWith('--name'),
  setupWith('--transport'),
  renamed('cluster standby', 'node standby'),
  renamed('cluster unstandby', 'node unstandby'),
  renamed('cluster quorum', 'quorum'),
  renamed('cluster push cib', 'cluster cib-push'),
  renamed('cluster remote-node add', 'cluster node add-guest'),
  renamed('cluster remote-node remove', 'cluster node remove-guest'),
  renamed('cluster uidgid rm', 'cluster uidgid remove'),
  {
    syntax: 'pcs cluster node add NODE,ADDRESS',
    pattern: /^pcs cluster node add(?: --\S+)* [^\s=-][^\s=]*,/,
    rewrite: (call) => call.replace(/(?<= )[^\s=]+,\S+/, withAddresses),
  },
  {
    syntax: '--watchdog, --device',
    pattern: /^pcs (?:cluster node add|stonith sbd enable|stonith sbd device setup)(?: \S+)* --(?:watchdog|device)[ =]/,
    rewrite: withSbdSettings,
  },
  {
    syntax: 'pcs cluster verify -V',
    pattern: wholeWords(/^(pcs cluster verify(?: \S+)*) -V/),
    rewrite: '$1 --full',
  },
  { syntax: 'pcs cluster verify FILE', pattern: /^(pcs cluster verify(?: --full)?) (?=[^-])/, rewrite: '$1 -f ' },
  { syntax: 'pcs pcsd clear-auth', pattern: wholeWords(/^pcs pcsd clear-auth/), related: 'pcs host deauth' },
  {
    syntax: 'pcs config export',
    pattern: wholeWords(/^pcs config export/),
    related: 'pcs resource config --output-format=cmd',
  },
  renamed('acl target', 'acl user'),
];

const RESOURCES: readonly ForeignSyntax[] = [
  { syntax: 'pcs resource show', pattern: wholeWords(/^pcs resource show/), rewrite: currentShow },
  { syntax: 'pcs stonith show', pattern: wholeWords(/^pcs stonith show/), rewrite: currentShow },
  renamed('status groups', 'resource group list'),
  renamed('resource rsc defaults', 'resource defaults'),
  {
    syntax: 'pcs resource master',
    pattern: wholeWords(/^pcs resource master/),
    rewrite: asPromotable,
    related: 'pcs resource promotable RESOURCE [ID]',
  },
  {
    syntax: 'pcs resource create … --master',
    pattern: wholeWords(new BoundedRegExp(String.raw`${CREATE}(?: \S+)* --master`)),
    rewrite: createdAsClone,
    related: 'pcs resource promotable GROUP',
  },
  {
    syntax: 'pcs resource create … master',
    pattern: wholeWords(
      new BoundedRegExp(
        String.raw`${CREATE}(?: \S+)*(?<! (?:(?:--)?(?:group|before|after)|clone|promotable|bundle)) master`,
      ),
    ),
    rewrite: createdAsClone,
  },
  {
    syntax: 'pcs resource create … --clone',
    pattern: wholeWords(new BoundedRegExp(String.raw`${CREATE}(?: \S+)* --clone`)),
    rewrite: createdAsClone,
    related: 'pcs resource clone GROUP',
  },
  { syntax: 'params', pattern: wholeWords(/^(pcs (?:resource|stonith) create \S+ \S+) params/), rewrite: '$1' },
  {
    syntax: 'op … requires=',
    pattern: new BoundedRegExp(String.raw`${CREATE}(?: \S+)* op(?: (?!meta |clone |promotable )\S+)* requires=`),
    rewrite: requiresAsMeta,
  },
  {
    syntax: 'pcs resource failcount reset',
    pattern: wholeWords(/^pcs resource failcount reset/),
    rewrite: (call) => call.replace('failcount reset', 'cleanup').replace(/(?<=cleanup \S+ )(?=[^\s=]+$)/, 'node='),
  },
  {
    syntax: 'pcs resource failcount show RESOURCE NODE',
    pattern: /^(pcs resource failcount show [^\s=-][^\s=]*) ([^\s=-][^\s=]*)(?= |$)/,
    rewrite: '$1 node=$2',
  },
  {
    syntax: 'cleanup --node, refresh --node',
    pattern: /^(pcs (?:resource|stonith) (?:cleanup|refresh)(?: \S+)*?) --node[ =](\S+)(.*)/,
    rewrite: '$1$3 node=$2',
  },
  {
    syntax: 'refresh --full',
    pattern: wholeWords(/^pcs (?:resource|stonith) refresh(?: \S+)* --full/),
    related: 'pcs resource refresh',
  },
  {
    syntax: 'pcs resource move … lifetime=',
    pattern: /^pcs resource move(?=(?: \S+)* lifetime=)/,
    rewrite: 'pcs resource move-with-constraint',
  },
  {
    syntax: 'pcs constraint colocation add SOURCE TARGET',
    pattern: new BoundedRegExp(
      String.raw`^(?!.* with )(pcs constraint colocation add(?=(${ROLE}))\2 [^\s=]+)(?=${COLOCATION_TARGET})`,
    ),
    rewrite: '$1 with',
  },
  {
    syntax: 'pcs property … --node',
    pattern: /^pcs property (?:set|unset|show|list)(?: \S+)* --node[ =]\S/,
    rewrite: asNodeAttribute,
  },
];

export const EARLIER_SYNTAX: readonly ForeignSyntax[] = [
  ...[...CLUSTER, ...RESOURCES].map((rule) => ({ ...rule, lastIn: 'pcs 0.9' })),
  ...OLD_PROPERTIES.map((rule) => ({ ...rule, lastIn: 'Pacemaker 1.1' })),
];
