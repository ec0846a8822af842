/**
 * Certificates by which a cluster's nodes and qnetd know each other. Each step of the exchange is one run of a
 * daemon's certificate tool, which turns one document into the next.
 */
import { FileError, readFile, removeDirectory, removeFileIfThere, writeFile } from '../../../../machine/files';
import { CLIENT_STORE, hasStore, SERVER_STORE } from '../../../../servers/qnetd/store';
import type { RemoteHost } from '../rpc/client';
import { fail, runTool, said } from './tools';

const SERVER = { tool: '/usr/bin/corosync-qnetd-certutil', store: SERVER_STORE };
const CLIENT = { tool: '/usr/sbin/corosync-qdevice-net-certutil', store: CLIENT_STORE };

const INITIALIZE = "initialize quorum device 'net'";
const IMPORT = 'import quorum device certificate';

interface Step {
  readonly side: typeof SERVER;
  /** The tool's operation. `-i` makes a new database, and the others need one. */
  readonly flag: string;
  /** What pcs is "Unable to" do if the step fails. */
  readonly purpose: string;
  /** The name under which the incoming document stays in the database's directory. */
  readonly keeps?: string;
  /** The name of the resulting document in that directory. */
  readonly result?: (cluster: string) => string;
}

/** The steps in the order of an exchange. */
const STEPS = {
  createAuthority: { side: SERVER, flag: '-i', purpose: INITIALIZE },
  trustAuthority: { side: CLIENT, flag: '-i', purpose: INITIALIZE, keeps: 'qnetd-cacert.crt' },
  request: { side: CLIENT, flag: '-r', purpose: INITIALIZE, result: () => 'qdevice-net-node.crq' },
  sign: {
    side: SERVER,
    flag: '-s',
    purpose: 'sign quorum device certificate',
    result: (name) => `cluster-${name}.crt`,
  },
  bundle: { side: CLIENT, flag: '-M', purpose: IMPORT, result: () => 'qdevice-net-node.p12' },
  install: { side: CLIENT, flag: '-m', purpose: IMPORT },
} satisfies Record<string, Step>;

export type CertificateStep = keyof typeof STEPS;

const timeOn = ({ process: { world } }: RemoteHost) => world.epoch + world.now;

export function requireStore({ machine }: RemoteHost, store: string): void {
  if (!hasStore(machine, store)) fail("Quorum device 'net' has not been initialized yet");
}

/** Removes a database with its directory. A directory without a database stays. */
export function removeStore(host: RemoteHost, store: string): void {
  const time = timeOn(host);
  if (hasStore(host.machine, store))
    host.transact((machine) => removeDirectory(machine, store, { time, recursive: true }));
}

/** Takes one step on a host. Gives the document for the next step, which is empty if there is none. */
export async function certify(
  host: RemoteHost,
  step: CertificateStep,
  { document, cluster = '' }: { document?: string; cluster?: string | undefined } = {},
): Promise<string> {
  const { side, flag, purpose, keeps, result }: Step = STEPS[step];
  if (flag === '-i') removeStore(host, side.store);
  else requireStore(host, side.store);

  const time = timeOn(host);
  const scratch = `/tmp/pcs.${host.process.pid}.certificate`;
  const argv = [side.tool, flag];
  try {
    if (document !== undefined) {
      const path = keeps ? `${side.store}/${keeps}` : scratch;
      host.transact((machine) => writeFile(machine, path, document, { time, makeParents: true }));
      argv.push('-c', path);
    }
    const run = await runTool(host, cluster ? [...argv, '-n', cluster] : argv);
    if (run.status !== 0) fail(`Unable to ${purpose}: ${said(run)}`);
    return result ? readFile(host.machine, `${side.store}/${result(cluster)}`) : '';
  } catch (failure) {
    if (!(failure instanceof FileError)) throw failure;
    return fail(`Unable to ${purpose}: ${failure.text}`);
  } finally {
    host.transact((machine) => removeFileIfThere(machine, scratch, time));
  }
}
