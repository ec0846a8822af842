import { unsimulated } from '../../kit/options';

/** The options of hostname that would make domainname or dnsdomainname do another job. */
export const hostnameOptions = unsimulated(
  '-a, --alias',
  '-A, --all-fqdns',
  '-b, --boot',
  '-f, --fqdn, --long',
  '-F, --file=FILE',
  '-i, --ip-address',
  '-I, --all-ip-addresses',
  '-s, --short',
  '-V, --version',
  '-h',
);
