import { entryOf, setEntry } from '../../kernel/records';
import type { Backstore, PortalGroup, Settings } from '../../world/lio';

/** Settings from words such as `name=value`. */
export function settingsOf(words: string): Readonly<Settings> {
  return Object.fromEntries(words.split(/\s+/).map((word) => [word.split('=')[0], word.split('=')[1] ?? '']));
}

export const AUTH = settingsOf('mutual_password mutual_userid password userid');

export const GROUP_ATTRIBUTES = settingsOf(`authentication=0 cache_dynamic_acls=0 default_cmdsn_depth=64 default_erl=0
  demo_mode_discovery=1 demo_mode_write_protect=1 fabric_prot_type=0 generate_node_acls=0 login_keys_workaround=1
  login_timeout=15 netif_timeout=2 prod_mode_write_protect=0 t10_pi=0 tpg_enabled_sendtargets=1`);

export const GROUP_PARAMETERS: Readonly<Settings> = {
  ...settingsOf(`AuthMethod=CHAP,None DataDigest=CRC32C,None DataPDUInOrder=Yes DataSequenceInOrder=Yes
    DefaultTime2Retain=20 DefaultTime2Wait=2 ErrorRecoveryLevel=0 FirstBurstLength=65536 HeaderDigest=CRC32C,None
    IFMarkInt=Reject IFMarker=No ImmediateData=Yes InitialR2T=Yes MaxBurstLength=262144 MaxConnections=1
    MaxOutstandingR2T=1 MaxRecvDataSegmentLength=8192 MaxXmitDataSegmentLength=262144 OFMarkInt=Reject OFMarker=No`),
  TargetAlias: 'LIO Target',
};

export const ACL_ATTRIBUTES = settingsOf(`authentication=-1 dataout_timeout=3 dataout_timeout_retries=5 default_erl=0
  nopin_response_timeout=30 nopin_timeout=15 random_datain_pdu_offsets=0 random_datain_seq_offsets=0 random_r2t_offsets=0`);

export const BACKSTORE_ATTRIBUTES = settingsOf(`alua_support=1 block_size=512 emulate_3pc=1 emulate_caw=1 emulate_dpo=1
  emulate_fua_read=1 emulate_fua_write=1 emulate_model_alias=1 emulate_pr=1 emulate_rest_reord=0 emulate_tas=1 emulate_tpu=0
  emulate_tpws=0 emulate_ua_intlck_ctrl=0 emulate_write_cache=0 enforce_pr_isids=1 force_pr_aptpl=0 is_nonrot=0
  max_unmap_block_desc_count=1 max_unmap_lba_count=8192 max_write_same_len=4096 optimal_sectors=16384 pgr_support=1
  pi_prot_format=0 pi_prot_type=0 pi_prot_verify=0 queue_depth=128 unmap_granularity=1 unmap_granularity_alignment=0
  unmap_zeroes_data=0`);

/** Whether an attribute that is a switch is on. */
export function isOn({ attributes }: PortalGroup | Backstore, name: string): boolean {
  return (entryOf(attributes, name) ?? entryOf(GROUP_ATTRIBUTES, name) ?? entryOf(BACKSTORE_ATTRIBUTES, name)) === '1';
}

const SWITCH = /^(authentication|cache_|demo_|generate_|prod_|t10_|tpg_|emulate_(?!ua)|enforce_|force_|is_|enable)/;

/** Sets a value, if the kernel takes it. */
export function assign(settings: Settings, defaults: Readonly<Settings>, name: string, value: string): boolean {
  if (!Object.hasOwn(defaults, name)) return false;
  const usual = entryOf(defaults, name) as string;
  if (value === usual) return delete settings[name];
  // Disks have sectors of one size only.
  if (name === 'block_size') return false;
  const form = SWITCH.test(name)
    ? /^[01]$/
    : ([/^\d+$/, /^(Yes|No)$/].find((each) => each.test(usual)) ?? /^.{0,255}$/);
  if (!form.test(value)) return false;
  setEntry(settings, name, value);
  return true;
}
