/** What the lines of Pacemaker 1.1 to 3 and of corosync 2 and 3 state. Each wording names the daemon that is believed to say it. */

import { rcText } from '../../pacemaker/exit-status';
import { inputName } from '../files/inputs';
import { resultName } from '../result-names';
import { SERVICE_CHANGES, type ServiceChange } from './services';
import { SYMPTOMS, type Symptom } from './symptoms';

export const SAVED_INPUT = /(?:saving inputs in|^Calculated Transition \d+:|PEngine Input stored in:) (\S+)/;

export interface Operation {
  readonly resource: string;
  /** '' stands for the node that logged it, until that is known. */
  readonly node: string;
  /** A monitor without an interval is `probe`. */
  readonly task: string;
  /** Null where the line doesn't say. */
  readonly intervalMs: number | null;
}

export type Statement =
  /** The node that ran it reports. `result` is as logged: `ok`, `not running`, `Timed Out after 10s`. */
  | ({ kind: 'result'; result: string; reason: string; timeoutMs: number | null } & Operation)
  | ({ kind: 'begin' } & Operation)
  /** The DC has heard of a result. `id` is the same whenever it hears of it again. */
  | ({ kind: 'verdict'; result: string; expected: string; id: string } & Operation)
  /** The scheduler meets a failure of any age. */
  | ({ kind: 'recorded-failure'; result: string; reason: string; date: string } & Operation)
  /** Another line about a failure, which counts where its result is missing. */
  | ({ kind: 'failure-echo'; result: string; timeoutMs: number | null } & Operation)
  /** The scheduler cannot stop or demote it, since its node is gone. */
  | ({ kind: 'stranded' } & Operation)
  /** `weight` is higher for the lines that an agent means as its reason. */
  | { kind: 'agent-output'; resource: string; text: string; weight: number }
  | { kind: 'symptom'; symptom: Symptom; names: string[] }
  | { kind: 'fence-delay'; node: string; ms: number }
  /** `ids` is empty if the list was cut off. */
  | { kind: 'members'; count: number; ids: string[] }
  /** A new membership, without a word on who joined or left. */
  | { kind: 'formed' }
  | ({ kind: 'fail-count' } & Operation)
  /** The CIB's history of a resource on the node `id` changes. `operation` is null if it is the same as before. */
  | { kind: 'history'; id: string; resource: string; operation: string | null; key: string; isOk: boolean }
  | { kind: 'action'; verb: string; instance: string; details: string; remark: string; isBlocked: boolean }
  | { kind: 'unclean'; node: string; reason: string; canFence: boolean }
  | { kind: 'transition'; input: string }
  | { kind: 'transition-end'; isComplete: boolean }
  | { kind: 'abort' }
  | { kind: 'threshold'; resource: string; node: string }
  | { kind: 'multiple-active'; resource: string }
  | { kind: 'fence-request'; node: string; action: string; client: string }
  | { kind: 'fence-result'; node: string; action: string; by: string; client: string; result: string }
  | { kind: 'device-result'; node: string; device: string; isOk: boolean }
  | { kind: 'device'; device: string }
  | { kind: 'agent-error'; text: string }
  | { kind: 'peer'; node: string; isMember: boolean }
  /** Other daemons than the controller also say so when only their counterpart has ended. */
  | { kind: 'peer-lost'; node: string }
  /** Corosync's ids, listed just before the membership without them is formed. */
  | { kind: 'sync-left'; ids: string[] }
  | { kind: 'dc-lost'; node: string }
  | { kind: 'node-id'; id: string; node: string }
  /** Corosync's ids. `failed` have vanished without saying so. */
  | { kind: 'ring'; joined: string[]; left: string[] }
  | { kind: 'failed'; ids: string[] }
  | { kind: 'token'; isLost: boolean; ms: number | null }
  | { kind: 'stall'; ms: number }
  /** Corosync 2 names no peer, and `id` is then ''. */
  | { kind: 'link'; id: string; link: string; isUp: boolean }
  | { kind: 'primary-component' }
  | { kind: 'unreachable'; id: string }
  | { kind: 'stopped-by-admin'; id: string }
  | { kind: 'qdevice-lost' }
  | { kind: 'quorum'; isQuorate: boolean }
  | { kind: 'shutdown'; node: string }
  | { kind: 'daemon'; daemon: string; how: string }
  | { kind: 'attribute'; node: string; name: string; before: string; after: string }
  /** A line of the difference between two CIBs, or the DC's word that there is one. */
  | { kind: 'change'; text: string }
  /** An element inside one that such a difference adds. */
  | { kind: 'element'; text: string }
  | ServiceChange
  | { kind: 'start' }
  | { kind: 'boot' };

type Wording = readonly [pattern: RegExp, read: (...groups: string[]) => Statement | null];

const withoutNumber = (instance: string) => instance.replace(/:\d+$/, '');
const named = (task: string, resource: string, node: string): Operation => ({
  resource: withoutNumber(resource),
  node,
  task,
  intervalMs: null,
});

/** From a key such as `web_monitor_10000`. */
function keyed(key: string, node: string): Operation {
  const [, resource = key, task = '', interval] =
    /^(.+?)_((?:(?:pre|post)_notify_|migrate_)?[a-z-]+)_(\d+)$/.exec(key) ?? [];
  const intervalMs = Number(interval);
  return {
    resource: withoutNumber(resource),
    node,
    task: task === 'monitor' && intervalMs === 0 ? 'probe' : task,
    intervalMs,
  };
}

function timeoutIn(text: string): number | null {
  const [, minutes = 0, seconds = 0] = /after (?:(\d+)m)?(?:([\d.]+)s)?/.exec(text) ?? [];
  return Number(/timeout=(\d+)ms/.exec(text)?.[1]) || (Number(minutes) * 60 + Number(seconds)) * 1000 || null;
}

/** Anything else is what is left of a damaged line, and must not pass for a failure. */
const RESULT =
  /^(?:ok|(?:unknown )?error|unknown|not (?:running|installed|configured|connected|supported)|invalid parameter|unimplemented feature|insufficient privileges|promoted(?: \(\w+\)?)?|OCF_[A-Z_]+|Timed Out(?: after \S+s)?|cancelled|pending|(?:hard|fatal) error|internal communication failure|cannot execute now|no fence device|CIB secrets unavailable|interrupted by signal)$/i;

function result(operation: Operation, text: string, reason: string, whole: string): Statement | null {
  const name = /^\d$/.test(text) ? rcText(Number(text)) : resultName(text);
  const timeoutMs = name.startsWith('Timed Out') ? timeoutIn(`${text} ${whole}`) : null;
  return RESULT.test(name) ? { kind: 'result', ...operation, result: name, reason, timeoutMs } : null;
}

/** What an agent wrote to stderr, as the executor or the controller repeats it. */
function agentOutput(key: string, output: string): Statement | null {
  const reason = /ocf-exit-reason:(.*?)(?:\\n|$)/.exec(output)?.[1];
  const text = (reason ?? output.split('\\n', 1)[0] ?? '').trim();
  const isError =
    reason !== undefined || /error|fail|cannot|can't|could ?n|unable|no such|not found|denied|busy|refused/i.test(text);
  return isError ? { kind: 'agent-output', resource: keyed(key, '').resource, text, weight: reason ? 2 : 0 } : null;
}

const verdict = (key: string, node: string, id: string, got: string, expected: string): Statement => {
  const [result = '', wanted = ''] = [got, expected].map(resultName);
  return { kind: 'verdict', ...keyed(key, node), result, expected: wanted, id: `${id} ${key} ${node}` };
};

const fenceResult = (node: string, action: string, by: string, client: string, text: string): Statement | null =>
  action === 'on' || text.length < 2
    ? null
    : { kind: 'fence-result', node, action, by, client, result: text.replace(/ \((complete|Done|ref=.*)\).*/, '') };

const ids = (list: string) => list.split(' ').filter(Boolean);

const PEERS: readonly Wording[] = [
  [/^Node (\S+) state is now lost/, (node) => ({ kind: 'peer-lost', node })],
  [
    /^Purged \d+ peers? with (?:cluster layer )?id[= ](\d+) and(?:\/or)? u?name[= ](\S+)/i,
    (id, node) => ({ kind: 'node-id', id, node }),
  ],
  [/[Nn]ode ([^\s[]+)\[(\d+)\] - /, (node, id) => ({ kind: 'node-id', id, node })],
];

const CONTROLLER: readonly Wording[] = [
  [
    /^Result of (\S+) operation for (\S+) on (\S+): (?:\d+ \((.*?)\)|([^(|]*?)(?: \((.*)\))?)(?: +(?:\| )?((?:CIB update|graph action|call=).*))?$/,
    (task, resource, node, older, text, reason, details) => {
      const key = /key=(\S+)/.exec(details)?.[1];
      const intervalMs = key ? keyed(key, node).intervalMs : null;
      return result({ ...named(task, resource, node), intervalMs }, older || text, reason, details);
    },
  ],
  [
    /^Operation (\S+_\d+): (.*?) \(node=([^,]+), (.*)\)/,
    (key, text, node, details) => result(keyed(key, node), text, '', details),
  ],
  [
    /^(?:LRM o|O)peration (\S+_\d+) \((?:call=[^)]*|\d+)\) ([^(]*[^( ])(.*)/,
    (key, text, details) => result(keyed(key, ''), text, '', details),
  ],
  [/^(\S+_\d+)@\S+ output \[ (.*) \]$/, agentOutput],
  [
    /^Updating failcount for (\S+) on (\S+) after failed (\w+): rc=(\d+) /,
    (resource, node, task, rc) => ({
      kind: 'failure-echo',
      ...named(task, resource, node),
      result: rcText(Number(rc)),
      timeoutMs: null,
    }),
  ],
  [
    /^Requesting local execution of (\S+) operation for (\S+) on (\S+)/,
    (task, resource, node) => ({ kind: 'begin', ...named(task, resource, node) }),
  ],
  [
    /^Initiating (?:\S+ operation|action \d+: \S+) (\S+) (?:locally )?on (\S+)/,
    (key, node) => ({ kind: 'begin', ...keyed(key, node) }),
  ],
  [
    /^Transition (\d+ action \d+) \((\S+) on (\S+)\): expected '(.*?)' but got '(.*?)'(?!.*(?:really late|different))/,
    (id, key, node, expected, got) => verdict(key, node, id, got, expected),
  ],
  [
    /^Transition (\d+ action \d+) \((\S+) on (\S+)\) confirmed: ([^|]*?)(?: \||$)/,
    (id, key, node, got) => verdict(key, node, id, got, got),
  ],
  [
    /^Action \d+ \((\S+)\) on (\S+) failed \(target: (\d+) vs\. rc: (\d+)\)/,
    (key, node, expected, got) => verdict(key, node, '', rcText(Number(got)), rcText(Number(expected))),
  ],
  [/^Transition \d+ \(Complete=.*\): (\w+)/, (how) => ({ kind: 'transition-end', isComplete: how === 'Complete' })],
  [/^Transition (?:\d+ )?aborted by (.*?): (?:Configuration|Non-status) change/, (text) => ({ kind: 'change', text })],
  [/^Transition (?:\d+ )?aborted/, () => ({ kind: 'abort' })],
  [
    /^Peer (?!.*earlier fencer)(\S+) was (?:not )?terminated \((\w+)\) by (.+?) (?:on behalf of|for) (\S+): ([^|]*?)(?: \||$)/,
    fenceResult,
  ],
  [
    /^(?:Requesting fencing \((\w+)\) (?:of|targeting) node|Executing (\w+) fencing operation \(\d+\) on) (\S+)/,
    (action, older, node) =>
      action === 'on' || older === 'on'
        ? null
        : { kind: 'fence-request', node, action: action || older, client: 'pacemaker-controld' },
  ],
  [
    /Node ([^\s[]+)(?:\[\d+\] -)? state is now (lost|member)/,
    (node, state) => ({ kind: 'peer', node, isMember: state === 'member' }),
  ],
  [
    /^(?:Quorum|Membership \d+: quorum) (lost|acquired)/,
    (change) => ({ kind: 'quorum', isQuorate: change === 'acquired' }),
  ],
  [
    /^(?:Creating shutdown request for (\S+)|do_shutdown of (?:peer )?(\S+) (?:\(op \d+\) )?is complete)/,
    (asked, done) => ({ kind: 'shutdown', node: asked || done }),
  ],
  [/^Node \d+\/(\S+) was not seen in the previous transition/, (node) => ({ kind: 'peer', node, isMember: false })],
  [/^Our (?:peer on the DC|DC node) \((\S+)\) (?:is dead|left the cluster)/, (node) => ({ kind: 'dc-lost', node })],
  [/^(?:Starting Pacemaker controller|CRM Git Version)/, () => ({ kind: 'start' })],
];

const SCHEDULER: readonly Wording[] = [
  [
    /^(?:Actions: +|\* +)?(Start|Stop|Move|Recover|Restart|Migrate|Promote|Re-promote|Demote|Reload)\s+(\S+)\s+\( *([^()]*?) *\)(?: +due to ([^(]*))?(.*)/,
    (verb, instance, details, remark, rest) => ({
      kind: 'action',
      verb,
      instance,
      details: details.replace(' - blocked', ''),
      remark: remark.trim(),
      isBlocked: `${details}${rest}`.includes('blocked'),
    }),
  ],
  [SAVED_INPUT, (path) => ({ kind: 'transition', input: inputName(path) })],
  [
    /[Nn]ode (\S+) will be fenced(?: \(.*?\))?(?::| because) (.*)/,
    (node, reason) => ({ kind: 'unclean', node, reason, canFence: true }),
  ],
  [/Fence \((?!on\))\w+\) (\S+) .*?'(.*)'/, (node, reason) => ({ kind: 'unclean', node, reason, canFence: true })],
  [
    /[Nn]ode (\S+) is unclean(?::| because) (.*)/,
    (node, reason) => ({ kind: 'unclean', node, reason, canFence: false }),
  ],
  [
    /^Unexpected result \((.*?)(?:: (.*))?\) was recorded for (\S+) of (\S+) on (\S+)(?: at (\w+ +\d+ [\d:]+ \d{4}))?/,
    (text, reason, task, resource, node, date) => ({
      kind: 'recorded-failure',
      ...named(task, resource, node),
      result: resultName(text),
      reason,
      date,
    }),
  ],
  [
    /^Processing failed (?:op )?(\S+) (?:of|for) (\S+) on (\S+): ([^(|]*?)(?: [(|].*)?$/,
    (task, resource, node, text) => ({
      kind: 'recorded-failure',
      ...named(task, resource, node),
      result: text,
      reason: '',
      date: '',
    }),
  ],
  [
    /^Processing failed op (\S+?)(?<!_last_failure)(_\d+) on (\S+): ([^(]+) \(/,
    (name, interval, node, text) => ({
      kind: 'recorded-failure',
      ...keyed(name + interval, node),
      result: text,
      reason: '',
      date: '',
    }),
  ],
  [
    /^(?:Action )?(\S+_(?:stop|demote)_0) on (\S+) is unrunnable \((?:node is )?offline\)/,
    (key, node) => ({ kind: 'stranded', ...keyed(key, node) }),
  ],
  [
    /^(\S+) cannot run on (\S+) due to reaching migration threshold/,
    (resource, node) => ({ kind: 'threshold', resource, node }),
  ],
  [/^Forcing (\S+) away from (\S+) after \d+ failures/, (resource, node) => ({ kind: 'threshold', resource, node })],
  [
    /[Rr]esource (\S+) (?:\(\S+\) )?(?:is|might be) active on \d+ nodes/,
    (resource) => ({ kind: 'multiple-active', resource }),
  ],
  [
    /^(?:Scheduling shutdown of node (\S+)|Scheduling Node (\S+) for shutdown)/,
    (node, older) => ({ kind: 'shutdown', node: node || older }),
  ],
];

const deviceResult = (action: string, node: string, device: string, status: string): Statement | null =>
  /^(reboot|off|poweroff)$/.test(action) ? { kind: 'device-result', node, device, isOk: status === '0' } : null;

const EXECUTOR: readonly Wording[] = [
  [
    /^(\S+_\d+)(?::\d+ -|\[\d+\]) timed out after (\d+)ms/,
    (key, ms) => ({ kind: 'failure-echo', ...keyed(key, ''), result: 'Timed Out', timeoutMs: Number(ms) }),
  ],
  [/^(\S+_\d+)(?::\d+:stderr|\[\d+\] error output) \[ (.*) \]$/, agentOutput],
  [/^RA output: \((\S+):(\w+):stderr\) (.*)/, (resource, task, text) => agentOutput(`${resource}_${task}_0`, text)],
];

const FENCER: readonly Wording[] = [
  [
    /^Delaying '?(?:reboot|off)'? (?:action )?(?:targeting (\S+) )?(?:using|on) \S* for (\d+)(m?)s/,
    (node, time, milli) => ({ kind: 'fence-delay', node, ms: Number(time) * (milli ? 1 : 1000) }),
  ],
  [
    /^Operation (?!.*earlier fencer)'?(\w+)'? (?:targeting|of) (\S+) (?:(?:by|on) (.+?) )?for (\S+): ([^|]*?)(?: \||$)/,
    (action, node, by, client, text) => fenceResult(node, action, by, client, text),
  ],
  [
    /^Operation '(\w+)' (?:\[\d+\] )?(?:\(.*?\) )?targeting (\S+) using (\S+) (?:returned (-?\d+)|could not be executed)/,
    deviceResult,
  ],
  [/^Operation '(\w+)' .* for host '(\S+)' with device '(\S+)' returned: (-?\d+)/, deviceResult],
  [
    /^Client (\S+) wants to fence \((?!on\))(\w+)\) '?([^\s']+)/,
    (client, action, node) => ({ kind: 'fence-request', node, action, client }),
  ],
  [
    /^(?:Added '(\S+)' to (?:the )?device list|(\S+) (?:is (?:not )?eligible to|can(?: not)?) fence)/,
    (added, asked) => ({ kind: 'device', device: added || asked }),
  ],
  [
    /^fence_\w+\[\d+\] (?:stderr:|error output) \[ (?:[\d-]+ [\d:,]+ )?(?:ERROR:(?:root:| )|(?:DEBUG:(?:root:| ))?[1-9]\d{0,2} {2}(?=[^\s\]])|(?=Failed: |Unable to |Connection timed out))(.*?) ?\]$/,
    (text) => ({ kind: 'agent-error', text }),
  ],
];

const ATTRIBUTES: readonly Wording[] = [
  [/^Setting shutdown\[(\S+)\].* -> [1-9]/, (node) => ({ kind: 'shutdown', node })],
  [
    /^Setting fail-count-(\S+)#(\S+)\[(\S+)\].* -> [1-9I]/,
    (resource, key, node) => ({ kind: 'fail-count', ...keyed(`${resource}_${key}`, node) }),
  ],
  [
    /^Setting (?!shutdown\[|fail-count-|last-failure-|#feature-set|#node-unfenced|#digests-|probe_complete|terminate)(\S+?)\[(\S+)\][^:]*: (.*?) -> (.*?)(?: \|.*| from \S+)?$/,
    (name, node, before, after) => ({ kind: 'attribute', node, name, before, after }),
  ],
];

const CIB: readonly Wording[] = [
  [/^((?:\+\+|--|\+) +(?:\/cib\/configuration\/|<nvpair id="nodes-).*)/, (text) => ({ kind: 'change', text })],
  [/^(\+\+ +<(?:nvpair|op) .*)/, (text) => ({ kind: 'element', text })],
  [
    /^\+ +\/cib\/status\/node_state\[@id='([^']+)'\]\S*\/lrm_rsc_op\[@id='([^']+)_last_0'\]: (.*)@transition-magic=(-?\d+:\d+);([^,\s]+)/,
    (id, resource, before, status, key) => {
      const operation = /@operation=(\w+)/.exec(before)?.[1] ?? null;
      return { kind: 'history', id, resource: withoutNumber(resource), operation, key, isOk: status === '0:0' };
    },
  ],
];

const QDEVICE: readonly Wording[] = [
  [
    /^(?:Server didn't send echo reply message on time|Connect timeout|Can't connect to qnetd host)/,
    () => ({ kind: 'qdevice-lost' }),
  ],
];

const COROSYNC: readonly Wording[] = [
  [
    /A new membership .* was formed\. Members(?: joined: ([\d ]+))?(?: ?left: ([\d ]+))?/,
    (joined, left) => ({ kind: 'ring', joined: ids(joined), left: ids(left) }),
  ],
  [/Failed to receive the leave message\. failed: ([\d ]+)/, (list) => ({ kind: 'failed', ids: ids(list) })],
  [/Token has not been received in (\d+) ms/, (ms) => ({ kind: 'token', isLost: false, ms: Number(ms) })],
  [
    /A processor failed, forming new configuration(?:: token timed out \((\d+)ms)?/,
    (ms) => ({ kind: 'token', isLost: true, ms: Number(ms) || null }),
  ],
  [/main process was not scheduled (?:\(@\d+\) )?for (\d+)/, (ms) => ({ kind: 'stall', ms: Number(ms) })],
  [
    /\] (?:Sync m|M)embers\[(\d+)\]:([\d ]*)/,
    (count, list) => ({
      kind: 'members',
      count: Number(count),
      ids: ids(list).length === Number(count) ? ids(list) : [],
    }),
  ],
  [
    /\] Sync left\[(\d+)\]:([\d ]+)/,
    (count, list) => (ids(list).length === Number(count) ? { kind: 'sync-left', ids: ids(list) } : null),
  ],
  [/A processor joined or left|A new membership/, () => ({ kind: 'formed' })],
  [/Marking (?:seqid \d+ )?ringid (\d+) interface \S+ FAULTY/, (link) => ({ kind: 'link', id: '', link, isUp: false })],
  [/host: (\d+) has no active links/, (id) => ({ kind: 'unreachable', id })],
  [/Node (\d+) was shut down by sysadmin/, (id) => ({ kind: 'stopped-by-admin', id })],
  [/This node is within the primary component/, () => ({ kind: 'primary-component' })],
  [/Automatically recovered ring (\d+)/, (link) => ({ kind: 'link', id: '', link, isUp: true })],
  [/host: (\d+) link: (\d+) is (up|down)/, (id, link, state) => ({ kind: 'link', id, link, isUp: state === 'up' })],
];

const MASTER: readonly Wording[] = [
  [/^Starting Pacemaker \d/, () => ({ kind: 'start' })],
  [
    /^(?:The )?([\w-]+)(?:\[\d+\]| process \(\d+\)) (terminated with signal \d+|exited with status [1-9]\d*|is unresponsive)/,
    (daemon, how) => ({ kind: 'daemon', daemon, how }),
  ],
];

const SYSTEMD: readonly Wording[] = [
  [
    /^(corosync|pacemaker|sbd)\.service: [Mm]ain process exited, (code=(?:killed|dumped|exited), status=(?!0\/)\S+)/,
    (daemon, how) => ({ kind: 'daemon', daemon, how }),
  ],
];

/** Any program can log a line that looks like one of these, so the daemon's name has to fit. */
const WORDINGS: ReadonlyMap<string, readonly Wording[]> = new Map(
  Object.entries({
    'pacemaker-controld crmd': [...CONTROLLER, ...PEERS],
    'pacemaker-schedulerd pengine': SCHEDULER,
    'pacemaker-fenced stonith-ng stonithd': [...FENCER, ...PEERS],
    'pacemaker-attrd attrd': [...ATTRIBUTES, ...PEERS],
    'pacemaker-based cib': [...CIB, ...PEERS],
    'pacemaker-execd lrmd pacemaker-remoted pacemaker_remoted': EXECUTOR,
    'sbd corosync-qnetd dlm_controld': [],
    corosync: COROSYNC,
    'corosync-qdevice': QDEVICE,
    pacemakerd: MASTER,
    systemd: SYSTEMD,
    kernel: [[/^(?:\[ *[\d.]+\] )?Linux version /, () => ({ kind: 'boot' })]],
    journal: [[/^-- (?:Boot|Reboot)/, () => ({ kind: 'boot' })]],
  } satisfies Record<string, readonly Wording[]>).flatMap(([names, wordings]) =>
    names
      .split(' ')
      .map((name): [string, readonly Wording[]] => [
        name,
        [...wordings, ...symptomsOf(name), ...serviceChangesOf(name)],
      ]),
  ),
);

function symptomsOf(daemon: string): Wording[] {
  return SYMPTOMS.filter(([, daemons]) => daemons.split(' ').includes(daemon)).map(([symptom, , pattern]) => [
    pattern,
    (...names) => ({ kind: 'symptom', symptom, names }),
  ]);
}

function serviceChangesOf(daemon: string): Wording[] {
  return SERVICE_CHANGES.filter(([writer]) => writer === daemon).map(([, name, change, pattern]) => [
    pattern,
    () => ({ kind: 'service', name, change }),
  ]);
}

/** A resource agent logs under its own name and its resource's. */
const AGENT = /^[\w.-]+\(([\w.:-]+)\)$/;
/** Pacemaker 1.1 begins a line in syslog with the name of the function. */
const FUNCTION = /^(?:[a-z]+(?:_\w+)+|Log[A-Z]\w+|stage\d):\s+/;
/** A pager or `systemctl status` has shortened the message, perhaps within a name. */
const SHORTENED = /^[^|<(]*(?:…|\w\.{3}\w|>$)/;

export const isClusterDaemon = (daemon: string): boolean =>
  WORDINGS.has(daemon) ? !['systemd', 'kernel', 'journal'].includes(daemon) : AGENT.test(daemon);

export function statementIn({ daemon, text }: { readonly daemon: string; readonly text: string }): Statement | null {
  const wordings = WORDINGS.get(daemon);
  if (!wordings) {
    const [resource, error] = [AGENT.exec(daemon)?.[1], /^(?:ERROR|CRIT): +(.+)/.exec(text)?.[1]];
    return resource && error
      ? { kind: 'agent-output', resource: withoutNumber(resource), text: error, weight: 1 }
      : null;
  }
  const message = text.replace(FUNCTION, '');
  for (const [pattern, read] of wordings) {
    const match = pattern.exec(message);
    if (!match) continue;
    const isShortened = SHORTENED.test(match[0]) || /^[^|]*…$/.test(message);
    return isShortened ? null : read(...match.slice(1).map((group = '') => group));
  }
  return null;
}
