import type { SupportTable } from '../../kernel/support';

const under = (prefix: string, names: string) => names.replace(/\S+/g, `${prefix}.$&`);
const CHAP = 'auth.username auth.password auth.username_in auth.password_in';

/** The settings of iscsid.conf, and the other fields of a node record. Most harmless ones tune speed. */
export const ISCSI_SETTINGS: SupportTable = {
  works: [
    under('iscsid', 'startup safe_logout'),
    under('discovery.sendtargets', CHAP),
    under('iface', 'iscsi_ifacename net_ifacename initiatorname'),
    under('node', 'name tpgt startup discovery_address discovery_port discovery_type'),
    under('node.session', `${CHAP} initial_login_retry_max nr_sessions scan timeo.replacement_timeout`),
    under('node.conn[0]', 'address port startup timeo.login_timeout timeo.noop_out_interval timeo.noop_out_timeout'),
  ].join(' '),
  harmless: [
    'iscsid.ipc_auth_uid discovery.sendtargets.iscsi.MaxRecvDataSegmentLength',
    // The initiator offers CHAP whenever it has credentials.
    'discovery.sendtargets.auth.authmethod node.session.auth.authmethod',
    under('node.session', 'initial_cmdsn xmit_thread_priority cmds_max queue_depth auth.chap_algs'),
    under('node.session.iscsi', 'FastAbort InitialR2T ImmediateData FirstBurstLength MaxBurstLength MaxOutstandingR2T'),
    under('node.conn[0]', 'tcp.window_size tcp.type_of_service timeo.logout_timeout timeo.auth_timeout'),
    under('node.conn[0].iscsi', 'MaxXmitDataSegmentLength MaxRecvDataSegmentLength HeaderDigest DataDigest'),
  ].join(' '),
  unsimulated: `iface.transport_name=tcp node.leading_login=No node.session.reopen_max=0 node.session.iscsi.ERL=0
    node.session.err_timeo.abort_timeout=15 node.session.err_timeo.host_reset_timeout=60
    node.session.err_timeo.lu_reset_timeout=30 node.session.err_timeo.tgt_reset_timeout=30`,
  restUnsimulated: true,
  decisive: 'iface.hwaddress iface.ipaddress node.leading_login node.session.reopen_max',
};
