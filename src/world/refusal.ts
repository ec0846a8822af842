/** What somebody tried to do. */
export type AttemptKind =
  | 'iscsi-discovery'
  | 'iscsi-login'
  | 'mount'
  | 'lvm-activation'
  | 'ssh'
  | 'http'
  | 'ping'
  | 'pcs-auth'
  | 'fencing'
  | 'guest-start';

/** A place on an attempt's way that can refuse it. */
export type Hop =
  | 'name'
  | 'route'
  | 'link'
  | 'address'
  | 'firewall'
  | 'listener'
  | 'target'
  | 'acl'
  | 'password'
  | 'selinux';
