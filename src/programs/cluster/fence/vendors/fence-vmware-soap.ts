import { domainName } from '../../../../machine/domain';
import { HTTPS_PORT } from '../../../../network/rack';
import { domains, domainUuid } from '../../../virt/hypervisor/domains';
import { fenceAgent } from '../agent';
import { LOGIN_OPTIONS, OUTPUT_OPTIONS, TIMING_OPTIONS, WEB_OPTIONS } from '../common-options';
import { connectToVcenter, type Failure } from './vcenter';

const OPTIONS = [
  ...LOGIN_OPTIONS,
  ...WEB_OPTIONS,
  '-o, --action=[action]',
  ...OUTPUT_OPTIONS,
  '-C, --separator=[char]',
  '--plug-separator=[char]',
  ...TIMING_OPTIONS,
  '--retry-on=[attempts]',
  '--gnutlscli-path=[path]',
];

const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;

const CAUSES: Partial<Record<Failure, string>> = {
  refused: '<urlopen error [Errno 111] Connection refused>',
  'listener.https': '[Errno 104] Connection reset by peer',
  'host-key.certificate':
    '<urlopen error [SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: self-signed certificate (_ssl.c:992)>',
  'password.vcenter': "Server raised fault: 'Cannot complete login due to an incorrect user name or password.'",
};

const connect = connectToVcenter({
  findGuest: (world, plug) =>
    domains(world).find((guest) => domainName(guest) === plug || domainUuid(guest) === plug.toLowerCase()),
  reusesGuest: (_, plug) => !UUID.test(plug),
  list: (guests) => guests.map((guest) => ({ name: domainName(guest), alias: domainUuid(guest), state: null })),
  explain(failure, settings) {
    const isRedirected = failure === 'listener.https' && Number(settings.get('ipport')) !== HTTPS_PORT;
    const cause = CAUSES[isRedirected ? 'host-key.certificate' : failure];
    // The real agent blames the certificate whatever the cause.
    return cause && `Server side certificate verification failed: ${cause}`;
  },
});

/** The agent for VMware's SOAP API. */
export const fenceVmwareSoap = fenceAgent(OPTIONS, connect);
