import { entryOf, setEntry } from '../../kernel/records';
import { readFileIfThere } from '../../machine/files';
import type { Settings } from '../../world/lio';
import type { Machine } from '../../world/machine';
import type { Secrets } from '../lio/login';
import { settingsOf } from '../lio/settings';

const under = (prefix: string, words: string): Settings =>
  Object.fromEntries(Object.entries(settingsOf(words)).map(([name, value]) => [`${prefix}.${name}`, value]));

const CHAP = 'auth.authmethod=None auth.username auth.password auth.username_in auth.password_in';

// The fields of the three kinds of record in their order, with what they are where iscsid.conf says nothing.

export const IFACE_FIELDS = under(
  'iface',
  `iscsi_ifacename=default net_ifacename ipaddress prefix_len=0 hwaddress transport_name=tcp initiatorname state vlan_id=0
  vlan_priority=0 vlan_state iface_num=0 mtu=0 port=0 bootproto subnet_mask gateway dhcp_alt_client_id_state
  dhcp_alt_client_id dhcp_dns dhcp_learn_iqn dhcp_req_vendor_id_state dhcp_vendor_id_state dhcp_vendor_id dhcp_slp_da
  fragmentation gratuitous_arp incoming_forwarding tos_state tos=0 ttl=0 delayed_ack tcp_nagle tcp_wsf_state tcp_wsf=0
  tcp_timer_scale=0 tcp_timestamp redirect def_task_mgmt_timeout=0 header_digest data_digest immediate_data initial_r2t
  data_seq_inorder data_pdu_inorder erl=0 max_receive_data_len=0 first_burst_len=0 max_outstanding_r2t=0 max_burst_len=0
  chap_auth bidi_chap strict_login_compliance discovery_auth discovery_logout`,
);

export const NODE_FIELDS: Readonly<Settings> = {
  ...under('node', 'name tpgt=-1 startup=manual leading_login=No'),
  ...IFACE_FIELDS,
  ...under('node', 'discovery_address discovery_port=0 discovery_type=static'),
  ...under(
    'node.session',
    `initial_cmdsn=0 initial_login_retry_max=8 xmit_thread_priority=-20 cmds_max=128 queue_depth=32 nr_sessions=1 ${CHAP}
    auth.chap_algs=MD5 timeo.replacement_timeout=120 err_timeo.abort_timeout=15 err_timeo.lu_reset_timeout=30
    err_timeo.tgt_reset_timeout=30 err_timeo.host_reset_timeout=60 iscsi.FastAbort=Yes iscsi.InitialR2T=No
    iscsi.ImmediateData=Yes iscsi.FirstBurstLength=262144 iscsi.MaxBurstLength=16776192 iscsi.DefaultTime2Retain=0
    iscsi.DefaultTime2Wait=2 iscsi.MaxConnections=1 iscsi.MaxOutstandingR2T=1 iscsi.ERL=0 scan=auto reopen_max=0`,
  ),
  ...under(
    'node.conn[0]',
    `address port=3260 startup=manual tcp.window_size=524288 tcp.type_of_service=0 timeo.logout_timeout=15
    timeo.login_timeout=15 timeo.auth_timeout=45 timeo.noop_out_interval=5 timeo.noop_out_timeout=5
    iscsi.MaxXmitDataSegmentLength=0 iscsi.MaxRecvDataSegmentLength=262144 iscsi.HeaderDigest=None iscsi.DataDigest=None
    iscsi.IFMarker=No iscsi.OFMarker=No`,
  ),
};

export const DISCOVERY_FIELDS: Readonly<Settings> = {
  ...under('discovery', 'startup=manual type=sendtargets'),
  ...under(
    'discovery.sendtargets',
    `address port=3260 ${CHAP} timeo.login_timeout=15 use_discoveryd=No discoveryd_poll_inval=30 reopen_max=5
    timeo.auth_timeout=45 timeo.active_timeout=30 iscsi.MaxRecvDataSegmentLength=32768`,
  ),
};

const DIGESTS = /^(None|CRC32C|CRC32C,None|None,CRC32C)$/;

const CHOICES: Readonly<Record<string, RegExp>> = {
  startup: /^(manual|automatic|onboot)$/,
  authmethod: /^(None|CHAP)$/,
  scan: /^(auto|manual)$/,
  HeaderDigest: DIGESTS,
  DataDigest: DIGESTS,
};

/** Whether a field can have a value. */
export function fits(fields: Readonly<Settings>, name: string, value: string): boolean {
  if (!Object.hasOwn(fields, name)) return false;
  if (entryOf(fields, name) === '') return !value.includes('\n');
  const form =
    entryOf(CHOICES, name.replace(/.*\./, '')) ??
    [/^-?\d{1,9}$/, /^(Yes|No)$/].find((each) => each.test(entryOf(fields, name) as string));
  return (form ?? /^.*$/).test(value);
}

interface Parsed {
  readonly settings: Settings;
  /** The lines whose name no blank and `=` follow. */
  readonly malformed: string[];
  readonly unknownValues: string[];
}

/** A number ends with its digits, and a word counts as 0. */
function parseSettings(text: string, fields: Readonly<Settings>): Parsed {
  const parsed: Parsed = { settings: {}, malformed: [], unknownValues: [] };

  for (const [index, line] of text.split('\n').entries()) {
    if (/^\s*(#|$)/.test(line)) continue;

    const [, name, typed = ''] = /^\s*(\S+)\s+=\s*(.*?)\s*$/.exec(line) ?? [];
    if (name === undefined) parsed.malformed.push(`Config file line ${index + 1} does not have '=' separator`);
    if (name === undefined || !Object.hasOwn(fields, name)) continue;

    const usual = entryOf(fields, name) ?? '';
    const value = /^-?\d+$/.test(usual) ? `${Number.parseInt(typed, 10) || 0}` : typed;
    if (value === usual) delete parsed.settings[name];
    else if (fits(fields, name, value)) setEntry(parsed.settings, name, value);
    else
      parsed.unknownValues.push(
        `config file line ${index + 1} contains unknown value format '${value}' for parameter name '${name}'`,
      );
  }
  return parsed;
}

/** What a file of `name = value` lines changes of these fields. Other lines are passed over, as iscsid does. */
export function readSettings(machine: Machine, path: string, fields: Readonly<Settings>): Settings {
  return parseSettings(readFileIfThere(machine, path) ?? '', fields).settings;
}

export const CONFIG_FILE = '/etc/iscsi/iscsid.conf';

/** What iscsid.conf gives to new records. */
export const configured = (machine: Machine, fields: Readonly<Settings>): Settings =>
  readSettings(machine, CONFIG_FILE, fields);

/** What iscsiadm says of iscsid.conf when it makes a record. It reads the file four times for that. */
export function configWarnings(machine: Machine): string[] {
  const { malformed, unknownValues } = parseSettings(readFileIfThere(machine, CONFIG_FILE) ?? '', NODE_FIELDS);
  return [...malformed, ...unknownValues, ...malformed, ...malformed, ...malformed];
}

export const NAME_FILE = '/etc/iscsi/initiatorname.iscsi';

/** The initiator's name from iscsid's next start on; empty: none. The first line counts, up to its end. */
export function configuredName(machine: Machine): string {
  return /^\s*InitiatorName=(.*)/m.exec(readFileIfThere(machine, NAME_FILE) ?? '')?.[1]?.trimEnd() ?? '';
}

/** A field of a node record, named without `node.`. */
export function setting({ settings }: { readonly settings: Settings }, name: string): string {
  return settings[`node.${name}`] ?? NODE_FIELDS[`node.${name}`] ?? '';
}

export function secretsOf(settings: Settings, prefix: 'node.session' | 'discovery.sendtargets'): Secrets {
  const value = (name: string) => settings[`${prefix}.auth.${name}`] ?? '';
  // The initiator offers CHAP whenever it has credentials, whatever authmethod says.
  if (value('password') === '') return undefined;
  return {
    userid: value('username'),
    password: value('password'),
    mutual_userid: value('username_in'),
    mutual_password: value('password_in'),
  };
}

/** What a session agrees on with a target of these parameters. */
export function negotiate(record: { readonly settings: Settings }, target: Settings): Settings {
  const own = (name: string) => setting(record, `session.iscsi.${name}`) || setting(record, `conn[0].iscsi.${name}`);
  const least = (name: string) => `${Math.min(Number(own(name)), Number(entryOf(target, name)))}`;
  const either = (name: string, winner: string) => (entryOf(target, name) === winner ? winner : own(name));
  const digest = (name: string) =>
    own(name)
      .split(',')
      .find((each) => entryOf(target, name)?.includes(each)) ?? 'None';
  return {
    HeaderDigest: digest('HeaderDigest'),
    DataDigest: digest('DataDigest'),
    MaxRecvDataSegmentLength: own('MaxRecvDataSegmentLength'),
    MaxXmitDataSegmentLength: target.MaxXmitDataSegmentLength ?? '',
    FirstBurstLength: least('FirstBurstLength'),
    MaxBurstLength: least('MaxBurstLength'),
    ImmediateData: either('ImmediateData', 'No'),
    InitialR2T: either('InitialR2T', 'Yes'),
    MaxOutstandingR2T: least('MaxOutstandingR2T'),
  };
}
