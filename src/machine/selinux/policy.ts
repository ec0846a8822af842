import { LenientRegExp } from '../../text/regex/bounded-regexp';

/** The part of the targeted policy that says which type a file should have. */

/** The file context that tells `restorecon` to leave a file's label unchanged. */
export const NO_TYPE = '<<none>>';

/** Path patterns and their SELinux types. The last matching pattern applies. */
export const FILE_CONTEXTS: readonly (readonly [pattern: string, type: string])[] = [
  ['/.*', 'default_t'],
  ['/', 'root_t'],
  ['/boot(/.*)?', 'boot_t'],
  ['/dev(/.*)?', 'device_t'],
  ['/etc(/.*)?', 'etc_t'],
  ['/etc/httpd(/.*)?', 'httpd_config_t'],
  ['/etc/my\\.cnf(\\.d(/.*)?)?', 'mysqld_etc_t'],
  ['/etc/nginx(/.*)?', 'httpd_config_t'],
  ['/home', 'home_root_t'],
  ['/home/[^/]+', 'user_home_dir_t'],
  ['/home/[^/]+/.+', 'user_home_t'],
  ['/(mnt|media)(/[^/]*)?', 'mnt_t'],
  ['/(mnt|media)/[^/]*/.*', NO_TYPE],
  ['/opt(/.*)?', 'usr_t'],
  ['/(proc|sys)(/.*)?', NO_TYPE],
  ['/root(/.*)?', 'admin_home_t'],
  ['/run(/.*)?', 'var_run_t'],
  ['/srv(/.*)?', 'var_t'],
  ['/srv/([^/]*/)?www(/.*)?', 'httpd_sys_content_t'],
  ['/usr(/.*)?', 'usr_t'],
  ['(/usr(/local)?)?/(s?bin|libexec)(/.*)?', 'bin_t'],
  ['(/usr)?/lib(64)?(/.*)?', 'lib_t'],
  ['/usr/share/nginx/html(/.*)?', 'httpd_sys_content_t'],
  ['/var(/.*)?', 'var_t'],
  ['/var/lib(/.*)?', 'var_lib_t'],
  ['/var/lib/(corosync|pacemaker|pcsd)(/.*)?', 'cluster_var_lib_t'],
  ['/var/lib/mysql(/.*)?', 'mysqld_db_t'],
  ['/var/lib/pgsql(/.*)?', 'postgresql_db_t'],
  ['/var/log(/.*)?', 'var_log_t'],
  ['/var/log/httpd(/.*)?', 'httpd_log_t'],
  ['/var/www(/.*)?', 'httpd_sys_content_t'],
  ['/var/www/cgi-bin(/.*)?', 'httpd_sys_script_exec_t'],
  ['/var/www/html(/.*)?/(uploads|wp-content)(/.*)?', 'httpd_sys_rw_content_t'],
  ['(/var)?/tmp', 'tmp_t'],
  ['(/var)?/tmp/.*', NO_TYPE],
];

/** The SELinux types of files in directories for which the policy specifies no type. */
const UNPRESCRIBED = [
  ['/proc', 'proc_t'],
  ['/sys', 'sysfs_t'],
  ['/m', 'mnt_t'],
] as const;

const MATCHERS = FILE_CONTEXTS.map(([pattern, type]) => [new LenientRegExp(`^(?:${pattern})$`, 's'), type] as const);

/** The type that the policy prescribes for a real path, or NO_TYPE. */
export const policyType = (path: string): string =>
  MATCHERS.findLast(([matcher]) => matcher.test(path))?.[1] ?? NO_TYPE;

/** Returns the SELinux type of a file on the root file system that stores none: the one that it was installed with. */
export function originalType(path: string): string {
  const type = policyType(path);
  return type === NO_TYPE ? (UNPRESCRIBED.find(([top]) => path.startsWith(top))?.[1] ?? 'user_tmp_t') : type;
}

/** The policy's exceptions to inheritance, for what users create. One with `names` is only for directories of those names. */
const TRANSITIONS: readonly { readonly parent: string; readonly names?: readonly string[]; readonly type: string }[] = [
  { parent: 'root_t', type: 'default_t' },
  { parent: 'tmp_t', type: 'user_tmp_t' },
  { parent: 'home_root_t', type: 'user_home_dir_t' },
  { parent: 'user_home_dir_t', type: 'user_home_t' },
  { parent: 'var_lib_t', names: ['pgsql'], type: 'postgresql_db_t' },
  { parent: 'httpd_sys_content_t', names: ['uploads', 'wp-content'], type: 'httpd_sys_rw_content_t' },
];

/** Returns the SELinux type of a file that a user creates in a directory of the type `parentType`. */
export function inheritedType(parentType: string, name: string, isDirectory: boolean): string {
  const transition = TRANSITIONS.find(
    ({ parent, names }) => parent === parentType && (!names || (isDirectory && names.includes(name))),
  );
  return transition?.type ?? parentType;
}

/**
 * SELinux types with these prefixes are validated against a complete list. Any other type name is accepted unchecked.
 */
const SERVER_FAMILY = /^(httpd_sys|mysql|postgres)/;
const SERVER_TYPE =
  /^(httpd_sys_((r[aw]_)?content|content_r[aow]|htaccess|script_(exec|r[aow]))|(mysqld|postgresql)_(db|etc|exec|home|lock|log|tmp|var_run))_t$/;

export const isFileType = (type: string): boolean =>
  /^\w+_t$/.test(type) && (SERVER_TYPE.test(type) || !SERVER_FAMILY.test(type));

/** Builds a full SELinux context from a type, which is the only part of a label that is simulated. */
export const contextOf = (type: string): string => `system_u:object_r:${type}:s0`;

/** The type in a context such as `system_u:object_r:var_t:s0`; undefined if it is not a valid context. */
export function typeInContext(context: string): string | undefined {
  const type = /^\w+_u:object_r:(\w+):s0$/.exec(context)?.[1];
  return type !== undefined && isFileType(type) ? type : undefined;
}
