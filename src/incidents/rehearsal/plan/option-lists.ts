/** Parameters that hold a list of options, any of which may be a password. */
import { MASK } from '../../secrets';

/** The options of mount and exportfs that take no value. Each may have `no` before it. */
const SWITCHES =
  `defaults rw ro sync async atime diratime relatime exec suid dev auto acl user_xattr discard barrier quota
  _netdev bind hard soft intr lock ac bg fg tcp udp secure insecure root_squash all_squash subtree_check wdelay hide crossmnt`.split(
    /\s+/,
  );
const SWITCH = new RegExp(`^(no_?)?(${SWITCHES.join('|')})$`);
const SETTING =
  /^((nfs)?vers|[rw]size|timeo|retrans|port|(anon)?[ug]id|fsid|(file|dir)_mode)=[\d.]+$|^(proto=(tcp|udp|rdma)|sec=(sys|krb5[ip]?))$/;
/** Of a command line such as dlm_controld's: an option, its small number, or both. */
const ARGUMENT = /^(-[a-zA-Z]\d?|--enable_[a-z_]+(=\d)?|\d{1,3})$/;

export const isOptionList = (name: string): boolean => name === 'options' || name === 'args';

/** Keeps the options that are known to be harmless, because the review reads them. */
export const maskedOptions = (list: string): string =>
  list.replace(/[^\s,]+/g, (option) =>
    [SWITCH, SETTING, ARGUMENT].some((known) => known.test(option)) ? option : MASK,
  );
