/** The keywords of multipath.conf, and the values that they take. */
import { entryOf } from '../../../kernel/records';
import { namesIn } from '../../../kernel/support';
import { MULTIPATH_SETTINGS } from './setting-support';

const TUNING = `user_friendly_names path_grouping_policy no_path_retry path_selector prio prio_args features failback rr_weight
  rr_min_io rr_min_io_rq flush_on_last_del reservation_key skip_kpartx max_sectors_kb deferred_remove`;
const HARDWARE = `${TUNING} path_checker fast_io_fail_tmo dev_loss_tmo uid_attribute detect_prio detect_checker alias_prefix`;
const FILTERS = 'devnode wwid property protocol device';

/** What may stand in each section; the empty name is the file's. */
const KEYWORDS: Readonly<Record<string, string>> = {
  '': 'defaults blacklist blacklist_exceptions devices overrides multipaths',
  defaults: `${HARDWARE} find_multipaths polling_interval max_polling_interval verbosity max_fds queue_without_daemon checker_timeout enable_foreign`,
  blacklist: FILTERS,
  blacklist_exceptions: FILTERS,
  devices: 'device',
  device: `${HARDWARE} vendor product revision hardware_handler`,
  overrides: `${HARDWARE} protocol`,
  protocol: 'type fast_io_fail_tmo dev_loss_tmo eh_deadline',
  multipaths: 'multipath',
  multipath: `${TUNING} wwid alias`,
};

/** Settings without an effect here are accepted in every section that holds tuning settings. */
const INERT = namesIn(`${MULTIPATH_SETTINGS.harmless} ${MULTIPATH_SETTINGS.unsimulated}`).map((entry) =>
  entry.replace(/=.*/, ''),
);

export function isKeywordOf(section: string, keyword: string): boolean {
  const keywords = namesIn(entryOf(KEYWORDS, section));
  return keywords.includes(keyword) || (keywords.includes('no_path_retry') && INERT.includes(keyword));
}

/** In a blacklist, `protocol` is a filter. */
export const isSection = (keyword: string, within: string) =>
  Object.hasOwn(KEYWORDS, keyword) && (keyword !== 'protocol' || within === 'overrides');

const VALUES: Readonly<Record<string, RegExp>> = {
  path_grouping_policy: /^(failover|multibus|group_by_(serial|prio|node_name))$/,
  no_path_retry: /^(fail|queue|\d+)$/,
  failback: /^(immediate|manual|followover|\d+)$/,
  find_multipaths: /^(yes|no|on|off|[01]|strict|greedy|smart)$/,
  user_friendly_names: /^(yes|no|[01])$/,
  fast_io_fail_tmo: /^(off|\d+)$/,
  polling_interval: /^\d+$/,
};

/** Where the number of arguments stands among a value's words. */
const COUNT_AT: Readonly<Record<string, number>> = { features: 0, path_selector: 1 };

export const DEPRECATED = namesIn('getuid_callout multipath_dir pg_timeout');

/** Why multipath passes over a value. */
export function valueProblem(keyword: string, value: string): string | undefined {
  if (entryOf(VALUES, keyword)?.test(value) === false) return `invalid value for ${keyword}: "${value}"`;
  if (keyword === 'alias' && value.includes('/')) return `${value} cannot contain a slash. Ignoring`;

  const at = entryOf(COUNT_AT, keyword);
  if (at === undefined) return undefined;

  const [count = '', ...rest] = namesIn(value).slice(at);
  if (!/^\d+$/.test(count)) return `missing argument count for ${keyword}`;
  if (Number(count) === rest.length) return undefined;
  return `invalid argument count for ${keyword}:, got '${count}' expected '${rest.length}'`;
}
