import { describe, expect, test } from 'vitest';
import { parseXml } from '../../../xml/parse';
import { reviewCib } from '../index';
import type { CibRuleId } from '../rule-ids';
import { CIB_RULES } from './index';

/** `a=1 b=2` as a set of name-value pairs. */
const set = (tag: string, words = '') =>
  `<${tag} id="s">${(words.match(/\S+/g) ?? []).map((word) => `<nvpair id="p" name="${word.replace('=', '" value="')}"/>`).join('')}</${tag}>`;
const meta = (words: string) => set('meta_attributes', words);
const op = (name: string, attributes = '') =>
  `<op id="o" name="${name}" ${attributes.includes('interval') ? '' : `interval="${name === 'monitor' ? 10 : 0}"`} ${attributes}/>`;

function primitive(id: string, agent: string, { params = '', options = '', ops = op('monitor'), more = '' } = {}) {
  const [type, provider = 'heartbeat'] = agent.split(':').reverse();
  const kind = type?.startsWith('fence_') ? 'class="stonith"' : `class="ocf" provider="${provider}"`;
  return `<primitive id="${id}" ${kind} type="${type}">${set('instance_attributes', params)}${meta(options)}${more}<operations>${ops}</operations></primitive>`;
}
const group = (id: string, ...parts: string[]) => `<group id="${id}">${parts.join('')}</group>`;
const clone = (id: string, ...parts: string[]) => `<clone id="${id}">${parts.join('')}</clone>`;
const web = (settings = {}) => primitive('web', 'apache', settings);
const fence = (params: string, options = '', id = 'kvm') => primitive(id, 'fence_virsh', { params, options });
const pdu = (params: string, id = 'pdu') => primitive(id, 'fence_apc_snmp', { params });
const location = (id: string, rsc: string, node: string, score = '-INFINITY') =>
  `<rsc_location id="${id}" rsc="${rsc}" node="${node}" score="${score}"/>`;
const ruled = (id: string, expression: string) =>
  `<rsc_location id="${id}" rsc="web"><rule id="${id}-rule" score="-INFINITY">${expression}</rule></rsc_location>`;
const lacking = (attribute: string) =>
  ruled('link', `<expression id="e" attribute="${attribute}" operation="not_defined"/>`);
const order = (first: string, then: string, more = '') =>
  `<rsc_order id="order" first="${first}" then="${then}" ${more}/>`;
const colocation = (rsc: string, other: string, more = 'score="INFINITY"') =>
  `<rsc_colocation id="with" rsc="${rsc}" with-rsc="${other}" ${more}/>`;
const level = (index: number, devices: string) =>
  `<fencing-level id="l${index}" target="n1" index="${index}" devices="${devices}"/>`;
const exportfs = (params: string) => primitive('share', 'exportfs', { params });

const BOTH_ROLES = op('monitor', 'role="Master" interval="9"') + op('monitor', 'role="Unpromoted"');
const drbd = (ops = BOTH_ROLES) => clone('mirror', meta('promotable=true'), primitive('r0', 'linbit:drbd', { ops }));
const ping = (params = '') => clone('pings', primitive('ping', 'pacemaker:ping', { params }));
const dlm = (params = '') => clone('locks', primitive('dlm', 'pacemaker:controld', { params }));
const gfs2 = (options = 'interleave=true') =>
  clone('mounts', meta(options), primitive('fs', 'Filesystem', { params: 'fstype=gfs2' }));
const LVM = primitive('lvm', 'LVM-activate', { params: 'vgname=my-vg' });
const FS = primitive('fs', 'Filesystem', { params: 'device=/dev/mapper/my--vg-lv directory=/srv' });
const ON_DRBD = primitive('fs', 'Filesystem', { params: 'device=/dev/drbd0 directory=/srv' });
const PROMOTE_FIRST = order('mirror', 'fs', 'first-action="promote" then-action="start"');
const WITH_PRIMARY = colocation('fs', 'mirror', 'score="INFINITY" with-rsc-role="Promoted"');
const NODES = ['n1', 'n2', 'n3'];

/** What differs from a sound cluster of three with one fence device and a web server. */
interface Variant {
  properties?: string;
  devices?: string;
  resources?: string;
  constraints?: string;
  sections?: string;
  /** Inside the first `node` elements. */
  nodes?: string[];
  /** Of n1. */
  transient?: string;
  offline?: true;
}

function review({ devices = fence('pcmk_host_list=n1,n2,n3'), resources = web(), ...rest }: Variant) {
  const nodes = NODES.map((name, at) => `<node id="${at}" uname="${name}">${rest.nodes?.[at] ?? ''}</node>`);
  const states = NODES.map((name, at) => {
    const state =
      at === 0 && rest.offline
        ? 'in_ccm="false" crmd="offline" join="down" expected="down"'
        : 'in_ccm="true" crmd="online" join="member" expected="member"';
    return `<node_state id="${at}" uname="${name}" ${state}><transient_attributes id="t">${set('instance_attributes', at === 0 ? rest.transient : '')}</transient_attributes></node_state>`;
  });
  const xml = `<cib have-quorum="1"><configuration><crm_config>${set('cluster_property_set', rest.properties)}</crm_config>
    <nodes>${nodes.join('')}</nodes><resources>${devices}${resources}</resources><constraints>${rest.constraints ?? ''}</constraints>
    ${rest.sections ?? ''}</configuration><status>${states.join('')}</status></cib>`;
  return reviewCib(parseXml(xml), 1_700_000_000_000).findings;
}

const defaults = (section: string, words: string) => `<${section}>${meta(words)}</${section}>`;
const topology = (...levels: string[]) => `<fencing-topology>${levels.join('')}</fencing-topology>`;
const attribute = (words: string) => set('instance_attributes', words);
const until = (end: string) =>
  ruled(
    'cli-ban-web-on-n1',
    `<expression id="e" attribute="#uname" operation="eq" value="n1"/><date_expression id="d" operation="lt" end="${end}"/>`,
  );
const FAILED = 'fail-count-web#monitor_10000=2 last-failure-web#monitor_10000=1699999990';
const needing = (capacities: number[]): Variant => ({
  properties: 'placement-strategy=balanced',
  resources: web({ more: set('utilization', 'cpu=4') }),
  nodes: capacities.map((cpu) => set('utilization', `cpu=${cpu}`)),
});

/** For each rule: variants that give exactly one finding, of that rule, and similar ones that give none. */
const CASES: Record<CibRuleId, [weak: Variant[], sound: Variant[]]> = {
  'fencing-disabled': [
    ['false', 'No', 'off', '0'].map((value) => ({ properties: `stonith-enabled=${value}`, devices: '' })),
    [{ properties: 'stonith-enabled=Yes' }],
  ],
  'startup-fencing-off': [[{ properties: 'startup-fencing=n' }], [{ properties: 'startup-fencing=1' }]],
  'fencing-not-required': [
    [
      { resources: web() + FS, sections: defaults('rsc_defaults', 'requires=nothing') },
      { resources: group('g', meta('requires=quorum'), FS, web()) },
      {
        resources: `<template id="t" class="ocf" provider="heartbeat" type="apache">${meta('requires=quorum')}<operations>${op('monitor')}</operations></template><primitive id="a" template="t"/><primitive id="b" template="t"/>`,
      },
    ],
    [
      { resources: clone('c', meta('requires=quorum'), web()) },
      { resources: web({ options: 'requires=fencing' }), sections: defaults('rsc_defaults', 'requires=nothing') },
    ],
  ],
  'dlm-fencing-off': [
    ['-f0', '--enable_fencing=0', '-q0', '--enable_quorum_lockspace=0'].map((args) => ({
      resources: dlm(`args=${args}`),
    })),
    [{ resources: dlm('args=-s0') }, { resources: dlm('args=-f1') }],
  ],
  'quorum-ignored': [[{ properties: 'no-quorum-policy=ignore' }], [{ properties: 'no-quorum-policy=freeze' }]],
  'gfs2-not-frozen': [[{ resources: gfs2() }], [{ resources: gfs2(), properties: 'no-quorum-policy=freeze' }]],
  'probes-off': [[{ properties: 'enable-startup-probes=false' }], [{}]],
  'no-fence-device': [
    [{ devices: '' }, { devices: '', properties: 'have-watchdog=true' }],
    [{ devices: '', properties: 'have-watchdog=true stonith-watchdog-timeout=10' }],
  ],
  'node-not-covered': [
    [{ devices: fence('pcmk_host_map=n1.example.com:1;n2:2') }, { devices: primitive('kdump', 'fence_kdump') }],
    [
      { devices: fence('') },
      { devices: fence('pcmk_host_map=n1:1;n2:2;n3:3') },
      { devices: fence('pcmk_host_list=n1 pcmk_host_check=none') },
    ],
  ],
  'fence-level': [
    [
      {
        devices: fence('pcmk_host_list=n1') + fence('pcmk_host_list=n2,n3', '', 'other'),
        sections: topology(level(1, 'other')),
      },
      { sections: topology(level(1, 'kvm,gone')) },
    ],
    [
      {
        devices: fence('') + primitive('kdump', 'fence_kdump'),
        sections: topology(level(1, 'kdump'), level(2, 'kvm')),
      },
    ],
  ],
  'fence-device-disabled': [
    [{ devices: fence('', 'target-role=Stopped') }],
    [{ devices: fence('', 'target-role=Stopped') + fence('', '', 'other') }],
  ],
  'fence-device-banned': [
    [{ constraints: location('a', 'kvm', 'n1') + location('b', 'kvm', 'n2', '-1') }],
    [{ constraints: location('a', 'kvm', 'n1') }],
  ],
  'fence-device-pretends': [
    [
      { devices: fence('pcmk_reboot_action=monitor') },
      { devices: fence('pcmk_off_action=status'), properties: 'stonith-action=off' },
      { devices: primitive('d', 'fence_dummy') },
      { devices: pdu('pcmk_host_map=n1:1,2;n2:3,4;n3:5') },
      { devices: fence('') + pdu('pcmk_host_list=n1 port=1+2 plug_separator=+') },
      {
        devices: pdu('ip=a pcmk_host_map=n1:1,2;n2:3;n3:4') + pdu('ip=b pcmk_host_map=n1:2', 'other'),
        sections: topology(level(1, 'pdu,other')),
      },
    ],
    [
      { devices: fence('pcmk_host_map=n1:1,2;n2:3;n3:4') },
      {
        devices: pdu('ip=a pcmk_host_map=n1:1,2;n2:3;n3:4') + pdu('ip=a pcmk_host_map=n1:2', 'other'),
        sections: topology(level(1, 'pdu,other')),
      },
      { devices: fence('pcmk_reboot_action=off') },
      {
        devices: fence('') + primitive('h', 'fence_heuristics_ping', { params: 'pcmk_host_list=n1' }),
        sections: topology(level(1, 'h,kvm')),
      },
    ],
  ],
  'fence-timeout': [
    [{ devices: fence('delay=30 pcmk_reboot_timeout=20s') }, { properties: 'stonith-timeout=2s' }],
    [{ devices: fence('delay=30') }, { devices: fence('pcmk_delay_base=90s') }],
  ],
  'no-monitor': [
    ['', op('monitor', 'enabled="off"'), op('monitor', 'interval="0s"'), op('monitor', 'role="Stopped"')].map(
      (ops) => ({ resources: clone('c', web({ ops })) }),
    ),
    [
      { resources: web({ ops: '', options: 'target-role=Stopped' }) },
      { devices: primitive('sbd', 'fence_sbd', { ops: '' }) },
    ],
  ],
  'role-not-monitored': [
    [{ resources: drbd(op('monitor')) }, { resources: drbd(op('monitor', 'role="Promoted"')) }],
    [{ resources: drbd() }],
  ],
  'rare-monitor': [
    [{ resources: web({ ops: op('monitor', 'interval="PT1H"') }) }],
    [{ resources: web({ ops: op('monitor', 'interval="1h"') + op('monitor', 'interval="2min"') }) }],
  ],
  'failure-ignored': [
    [
      { resources: web({ ops: op('monitor') + op('stop', 'on-fail="ignore"') }) },
      { resources: web() + FS, sections: defaults('op_defaults', 'on-fail=ignore') },
    ],
    [{ resources: web({ ops: op('monitor') + op('monitor', 'interval="60" on-fail="ignore"') }) }],
  ],
  'failure-not-recovered': [
    [
      { resources: web({ ops: op('monitor', 'on-fail="stop"') }) },
      { sections: defaults('op_defaults', 'on-fail=block') },
    ],
    [{ resources: web({ ops: op('monitor', 'on-fail="standby"') }) }],
  ],
  'stop-not-fenced': [
    [{ resources: web({ ops: op('monitor') + op('stop', 'on-fail="block"') }) }],
    [{ resources: web({ ops: op('monitor') + op('stop', 'on-fail="fence"') }) }],
  ],
  'needless-fencing': [
    [{ resources: web({ ops: op('monitor', 'on-fail="fence"') }) }],
    [{ resources: primitive('fs', 'Filesystem', { ops: op('monitor', 'on-fail="fence"') }) }],
  ],
  'short-timeout': [
    [
      { resources: web() + FS, sections: defaults('op_defaults', 'timeout=2s') },
      { resources: web({ ops: op('monitor', 'timeout="20ms"') }) },
    ],
    [{ sections: defaults('op_defaults', 'timeout=10') }],
  ],
  'maintenance-mode': [[{ properties: 'maintenance-mode=on' }], [{ properties: 'maintenance-mode=off' }]],
  'node-maintenance': [[{ nodes: [attribute('maintenance=true')] }], [{ nodes: [attribute('maintenance=false')] }]],
  unmanaged: [
    [
      { resources: group('g', meta('maintenance=yes'), FS, web()) },
      { resources: web({ options: 'is-managed=false', ops: op('monitor', 'enabled="false"') }) },
    ],
    [{ resources: web({ options: 'is-managed=true' }) }],
  ],
  'all-stopped': [[{ properties: 'stop-all-resources=true' }], [{}]],
  standby: [
    [{ nodes: [attribute('standby=on'), attribute('standby=1')] }, { transient: 'standby=true' }],
    [{ nodes: [attribute('standby=off')] }],
  ],
  'node-offline': [[{ offline: true }], [{}]],
  'leftover-ban': [
    [{ constraints: location('cli-ban-web-on-n1', 'web', 'n1') }, { constraints: until('2030-01-01') }],
    [{ constraints: location('by-design', 'web', 'n1') }, { constraints: until('2020-01-01') }],
  ],
  'leftover-move': [
    [{ constraints: location('cli-prefer-web', 'web', 'n1', 'INFINITY') }],
    [{ constraints: location('home', 'web', 'n1', '100') }],
  ],
  'fail-count': [
    [{ resources: web({ options: 'migration-threshold=2' }), transient: FAILED }],
    [
      { resources: web({ options: 'migration-threshold=3' }), transient: FAILED },
      { resources: web({ options: 'migration-threshold=1 failure-timeout=60' }), transient: FAILED },
    ],
  ],
  'shutdown-lock': [
    [{ properties: 'shutdown-lock=true' }],
    [{ properties: 'shutdown-lock=true shutdown-lock-limit=10min' }],
  ],
  'nowhere-to-run': [
    [
      {
        properties: 'symmetric-cluster=false',
        constraints: NODES.map((node) => location(node, 'kvm', node, '0')).join(''),
      },
    ],
    [
      {
        properties: 'symmetric-cluster=false',
        constraints: NODES.map(
          (node) => location(node, 'kvm', node, '0') + location(`w${node}`, 'web', node, '0'),
        ).join(''),
      },
    ],
  ],
  'no-failover': [
    [{ resources: group('g', FS, web()), constraints: location('a', 'g', 'n1') + location('b', 'web', 'n2') }],
    [{ constraints: location('a', 'web', 'n1') }],
  ],
  'no-capacity': [[needing([8, 2, 2])], [needing([8, 4, 2]), { ...needing([8, 2, 2]), properties: '' }]],
  'attribute-not-maintained': [
    [
      { resources: web() + ping('name=uplink'), constraints: lacking('pingd') },
      {
        resources: web() + ping('name=uplink'),
        constraints: lacking('pingd'),
        nodes: NODES.map(() => attribute('pingd=1')),
      },
      { resources: web() + ping(), constraints: lacking('uplink') },
      { constraints: lacking('ready'), transient: 'ready=1' },
    ],
    [
      { resources: web() + ping(), constraints: lacking('pingd') },
      { constraints: lacking('rack'), nodes: [attribute('rack=1'), attribute('rack=2')] },
      { constraints: ruled('r', '<expression id="e" attribute="drain" operation="eq" value="1"/>') },
    ],
  ],
  'attribute-set-by-hand': [
    [{ resources: web() + ping(), constraints: lacking('pingd'), nodes: [attribute('pingd=1')] }],
    [{ resources: web() + ping(), constraints: lacking('pingd'), transient: 'pingd=1' }],
  ],
  'ping-unused': [
    [{ resources: web() + ping() }],
    [{ resources: web() + ping('failure_score=1'), constraints: colocation('web', 'pings') }],
  ],
  'node-unhealthy': [
    [{ properties: 'node-health-strategy=migrate-on-red', transient: '#health-disk=red' }],
    [
      { transient: '#health-disk=red' },
      { properties: 'node-health-strategy=migrate-on-red', transient: '#health-disk=yellow' },
    ],
  ],
  'storage-not-ordered': [
    [
      { resources: group('g', FS, LVM) },
      { resources: FS + LVM, constraints: colocation('fs', 'lvm') + order('lvm', 'fs', 'kind="Optional"') },
      { resources: drbd() + ON_DRBD, constraints: WITH_PRIMARY + order('mirror', 'fs') },
    ],
    [
      { resources: group('g', LVM, web(), FS) },
      { resources: drbd() + ON_DRBD, constraints: WITH_PRIMARY + PROMOTE_FIRST },
      {
        resources: FS + LVM,
        constraints: ['order', 'colocation']
          .map(
            (kind) =>
              `<rsc_${kind} id="${kind}" score="INFINITY"><resource_set id="${kind}-set"><resource_ref id="lvm"/><resource_ref id="fs"/></resource_set></rsc_${kind}>`,
          )
          .join(''),
      },
    ],
  ],
  'storage-not-colocated': [
    [
      { resources: FS + LVM, constraints: order('lvm', 'fs') + colocation('fs', 'lvm', 'score="100"') },
      { resources: drbd() + ON_DRBD, constraints: colocation('fs', 'mirror') + PROMOTE_FIRST },
    ],
    [{ resources: FS + LVM, constraints: order('lvm', 'fs') + colocation('lvm', 'fs') }],
  ],
  'disabled-dependency': [
    [{ resources: web({ options: 'target-role=Stopped' }) + FS, constraints: order('web', 'fs') }],
    [
      { resources: group('g', FS, web({ options: 'target-role=Stopped' })) },
      { resources: group('g', meta('target-role=Stopped'), LVM, FS) },
    ],
  ],
  'clone-not-interleaved': [
    [{ properties: 'no-quorum-policy=freeze', resources: dlm() + gfs2(''), constraints: order('locks', 'mounts') }],
    [{ properties: 'no-quorum-policy=freeze', resources: dlm() + gfs2(), constraints: order('locks', 'mounts') }],
  ],
  'open-export': [
    ['*', '0.0.0.0/0'].map((client) => ({ resources: exportfs(`clientspec=${client} options=rw,no_root_squash`) })),
    [
      { resources: exportfs('clientspec=* options=rw') },
      { resources: exportfs('clientspec=10.0.0.0/24 options=rw,no_root_squash') },
    ],
  ],
  'async-export': [[{ resources: exportfs('options=rw,async') }], [{ resources: exportfs('options=ro,async') }]],
  'export-lacks-rw': [
    [{ resources: exportfs('options=sync') }],
    [{ resources: exportfs('options=ro,sync') }, { resources: exportfs('') }],
  ],
};

describe.each(Object.keys(CIB_RULES) as CibRuleId[])('%s', (rule) => {
  const [weak, sound] = CASES[rule];
  test.each(weak)('reports weak variant %# once', (variant) => {
    expect(review(variant).map((finding) => finding.rule)).toEqual([rule]);
  });
  test.each(sound)('accepts sound variant %#', (variant) => {
    expect(review(variant).map(({ text }) => text.en)).toEqual([]);
  });
});

test('a finding names its subject and all that it concerns', () => {
  expect(review({ resources: web() + FS, sections: defaults('rsc_defaults', 'requires=nothing') })).toMatchObject([
    { key: 'fencing-not-required:rsc_defaults', resources: ['web', 'fs'] },
  ]);
  expect(review({ devices: fence('pcmk_host_list=n2') })).toMatchObject([{ machines: ['n1', 'n3'] }]);
});

test('an order after another mirror than its own is a finding', () => {
  const other = clone('other', meta('promotable=true'), primitive('r1', 'linbit:drbd', { ops: BOTH_ROLES }));
  const resources = drbd() + other + ON_DRBD;
  const afterOther = order('other', 'fs', 'first-action="promote" then-action="start"');
  const findings = (constraints: string) => review({ resources, constraints }).map(({ rule }) => rule);

  expect(findings(WITH_PRIMARY + afterOther)).toEqual(['storage-not-ordered']);
  expect(findings(WITH_PRIMARY)).toEqual(['storage-not-ordered']);
});

test('an empty CIB has no finding', () => {
  expect(reviewCib(parseXml('<cib><configuration/></cib>'), 0).findings).toEqual([]);
});
